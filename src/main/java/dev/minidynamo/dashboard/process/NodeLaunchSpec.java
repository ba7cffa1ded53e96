package dev.minidynamo.dashboard.process;

import dev.minidynamo.store.model.NodeId;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The address and the start command of one node.
 *
 * @param address the {@code host:port} of the node's HTTP server
 * @param command returns the command; called at each start, because the program may have been
 *     replaced since the last start
 * @param drain how long the node goes on serving after it has been asked to end
 */
public record NodeLaunchSpec(
        NodeId id, String address, Supplier<List<String>> command, Duration drain) {
    /** Describes a node that stops at once. */
    public NodeLaunchSpec(NodeId id, String address, Supplier<List<String>> command) {
        this(id, address, command, Duration.ZERO);
    }
}
