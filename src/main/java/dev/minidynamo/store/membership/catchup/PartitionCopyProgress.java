package dev.minidynamo.store.membership.catchup;

/**
 * What a node has of a partition that had other owners, or other quorums, on an earlier ring. This
 * decides whether the node may answer for the partition on the current ring.
 *
 * <p>An acknowledged write was stored by W of the N owners, so at most N-W of them lack it. So a
 * node that has the copies of N-W+1 owners has every acknowledged write. Example with N=3 and W=2:
 * n1, n2 and n3 own a key, and n4 takes the place of n3. n4 may answer once it has copied the key
 * from any two of n1, n2 and n3.
 *
 * @param n the number of owners on the earlier ring
 * @param w the write quorum of the earlier ring
 * @param kept whether this node was an owner, and has lost nothing since
 * @param intactOwners the number of owners that had lost nothing when this node copied the
 *     partition from them, including this node itself if it is {@code kept}
 * @param otherOwners the number of other owners that this node need not wait for: those that have
 *     lost something but have been copied, and those that have left the cluster
 */
record PartitionCopyProgress(int n, int w, boolean kept, int intactOwners, int otherOwners) {

    /**
     * Whether the node may answer.
     *
     * <p>A node that was an owner before need not copy anything, as long as a strict read still
     * asks more owners than can lack a write. Example: with N=3 and W=2, one owner can lack a
     * write. If W becomes 3, a strict read asks only one owner. So each owner has to copy from
     * another one first.
     *
     * @param spare the number of owners that a strict read need not ask on the current ring: N-W
     */
    boolean isEnough(int spare) {
        return (kept && n - w <= spare) || intactOwners > n - w || intactOwners + otherOwners == n;
    }
}
