package dev.minidynamo.dashboard.console;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/**
 * The nodes and modes that a console offers.
 *
 * @param node the selected node; empty if the page's script keeps the choice
 * @param usualMode the cluster's default mode
 */
public record ConsoleChoices(List<String> nodes, String node, String mode, String usualMode) {

    public static ConsoleChoices of(
            ClusterSnapshot cluster, @Nullable String node, @Nullable String mode) {
        return new ConsoleChoices(
                cluster.config().ids().stream().map(NodeId::value).toList(),
                Objects.requireNonNullElse(node, ""),
                Objects.requireNonNullElse(mode, cluster.mode()),
                cluster.mode());
    }
}
