package dev.minidynamo.store.replica;

/**
 * Whether a node may answer reads of a key that it owns, and if not, why (promises P5, P7, P11 and
 * P13).
 *
 * <p>A node that may not answer still accepts writes. It may answer again once {@code
 * CatchUpManager} has copied the missing writes from other owners.
 */
public enum ReadEligibility {
    /**
     * The node has lost nothing that it acknowledged. It may lack writes that it missed during a
     * short absence, which quorums tolerate.
     */
    YES,
    /**
     * The node may lack writes of the key's partition, and has yet to copy them from other nodes.
     * It became an owner through a change of the ring, or a record in the partition is damaged.
     */
    NOT_COMPARED,
    /**
     * N, R or W of the cluster has changed, so strict reads ask fewer owners than before. The node
     * owned the key all the time, but has yet to copy what only other owners hold. It answers only
     * sloppy reads.
     */
    FEWER_READS,
    /** The node has just started, and has yet to learn from its peers if it had more data. */
    UNCHECKED,
    /**
     * Some seconds after its start, the node has still not heard all peers that may run, so its
     * data may be an old snapshot. It answers sloppy reads.
     */
    CUT_OFF,
    /** The node started without data, and has not yet been synchronised. */
    BLANK,
    /**
     * The node started without data, and knows of no cluster. It answers only sloppy reads of the
     * keys that it holds, because a member that has not answered may hold any other key.
     */
    NO_CLUSTER_YET,
    /**
     * The node was down for longer than the grace period, or started from a copy of its folder. So
     * it may hold deleted values.
     */
    AWAY,
    /** The node has lost records, and does not know their keys. */
    DAMAGED;

    /**
     * Whether a node in this state may answer a read. Some states allow only sloppy reads, which
     * may miss an acknowledged write.
     */
    public boolean allows(boolean sloppy) {
        return this == YES
                || (sloppy && (this == FEWER_READS || this == CUT_OFF || this == NO_CLUSTER_YET));
    }
}
