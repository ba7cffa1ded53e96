package dev.minidynamo.dashboard.console;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/**
 * The nodes that a console offers.
 *
 * @param node the selected node; empty if the page's script keeps the choice
 */
public record ConsoleChoices(List<String> nodes, String node) {

    public static ConsoleChoices of(ClusterSnapshot cluster, @Nullable String node) {
        return new ConsoleChoices(
                cluster.config().ids().stream().map(NodeId::value).toList(),
                Objects.requireNonNullElse(node, ""));
    }
}
