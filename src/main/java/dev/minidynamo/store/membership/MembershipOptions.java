package dev.minidynamo.store.membership;

import dev.minidynamo.store.model.NodeId;

import java.util.List;

/**
 * The options of a node as a member of the ring.
 *
 * @param fileSource where the cluster configuration with which the node has started comes from
 * @param drainMillis how long a leaving node at least stays a member, so that its clients can move
 *     to other nodes
 * @param named the members that {@code --join} names. An empty node or a copy takes their cluster
 *     id even if they are a minority
 */
public record MembershipOptions(
        NodesFileDifference.Source fileSource, long drainMillis, List<NodeId> named) {

    public static final MembershipOptions DEFAULT =
            new MembershipOptions(NodesFileDifference.Source.DEFAULT, 0, List.of());
}
