package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.ClusterConfig;

/**
 * The numbers of replicas that a request needs on the current ring.
 *
 * @param r for a read, the number of answers that it needs; for a strict write, the number of
 *     replicas that must first report their newest version
 * @param w for a write, the number of copies that it needs; for a strict read, the number of
 *     replicas that must hold the answer
 * @param strict whether the request behaves as if there were one copy (P5). This needs R+W&gt;N, so
 *     that each read gets an answer from at least one replica that has the latest write.
 * @param siblings whether both of two concurrent writes of the key are kept
 */
public record RequiredQuorums(int r, int w, boolean strict, boolean siblings) {

    public static RequiredQuorums ofWrite(
            OperationOptions options, ClusterConfig cluster, boolean siblings) {
        int meetsAllWrites = cluster.n() - cluster.w() + 1;
        boolean strict =
                options.quorum() >= cluster.w()
                        && isStrict(options, cluster.r(), cluster, siblings);
        return new RequiredQuorums(meetsAllWrites, options.quorum(), strict, siblings);
    }

    public static RequiredQuorums ofRead(
            OperationOptions options, ClusterConfig cluster, boolean siblings) {
        boolean strict = isStrict(options, cluster.w(), cluster, siblings);
        return new RequiredQuorums(options.quorum(), cluster.w(), strict, siblings);
    }

    /**
     * Whether a request can behave as if there were one copy. For this, it must be in strict mode,
     * R+W must exceed N, and the key must not keep siblings. {@code otherQuorum} is the cluster's W
     * for a read, and its R for a write.
     */
    private static boolean isStrict(
            OperationOptions options, int otherQuorum, ClusterConfig cluster, boolean siblings) {
        return options.mode() == QuorumMode.STRICT
                && options.quorum() + otherQuorum > cluster.n()
                && !siblings;
    }
}
