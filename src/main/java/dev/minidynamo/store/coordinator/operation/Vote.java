package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

/**
 * Whether one node counts toward a quorum.
 *
 * @param fallbackFor the owner that the node stands in for, or null
 * @param exclusion why the node does not count; null if it counts
 */
public record Vote(NodeId node, @Nullable NodeId fallbackFor, @Nullable Exclusion exclusion) {

    public boolean counts() {
        return exclusion == null;
    }
}
