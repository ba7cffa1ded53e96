package dev.minidynamo.process;

import dev.minidynamo.store.model.NodeId;

import java.time.Duration;
import java.util.List;

/**
 * The address and the arguments of one node.
 *
 * @param address the {@code host:port} of the node's HTTP server
 * @param drain how long the node goes on serving after it has been asked to end
 */
public record NodeLaunchSpec(NodeId id, String address, List<String> arguments, Duration drain) {
    /** Describes a node that stops at once. */
    public NodeLaunchSpec(NodeId id, String address, List<String> arguments) {
        this(id, address, arguments, Duration.ZERO);
    }
}
