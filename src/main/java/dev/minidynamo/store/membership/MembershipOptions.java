package dev.minidynamo.store.membership;

/**
 * The options of a node as a member of the ring.
 *
 * @param fileSource where the cluster configuration with which the node has started comes from
 * @param drainMillis how long a leaving node at least stays a member, so that its clients can move
 *     to other nodes
 */
public record MembershipOptions(NodesFileDifference.Source fileSource, long drainMillis) {

    public static final MembershipOptions DEFAULT =
            new MembershipOptions(NodesFileDifference.Source.DEFAULT, 0);
}
