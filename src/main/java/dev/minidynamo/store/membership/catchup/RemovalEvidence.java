package dev.minidynamo.store.membership.catchup;

/**
 * What a node knows when a member reports a removal of tombstones to which the node has not
 * consented. If the node believes the member, it sets its older values aside. So the word of that
 * member alone is never enough (P1).
 *
 * <p>It is also not enough that the node itself holds no older value. By believing the member, the
 * node would consent to the removal, and so help to form a majority that convinces other nodes.
 * Example with five nodes: n1 has a folder of another history, n2 and n3 own no old value, and n4
 * and n5 own one. If n2 and n3 believed n1, then n4 and n5 would drop the value.
 *
 * @param members the number of members of the ring
 * @param consenting the number of members that say that they have consented to the removal
 * @param wentBack whether the node knows by other means that its folder is old. A long absence is
 *     no such evidence, because a whole cluster can be off.
 * @param joining whether the node is outside the ring or still joins it, so that it was not asked
 *     for its consent
 * @param newFolder whether the node is still filling its folder
 * @param ownsAllKeys whether the node has caught up, and is an owner of every key
 * @param hasOwnPast whether the node holds a cell from before the removal, or knows of another
 *     removal, which the member may have missed
 */
record RemovalEvidence(
        int members,
        int consenting,
        boolean wentBack,
        boolean joining,
        boolean newFolder,
        boolean ownsAllKeys,
        boolean hasOwnPast) {

    boolean isEnough() {
        return wentBack
                || joining
                || 2 * consenting > members
                || (!hasOwnPast && (newFolder || ownsAllKeys));
    }
}
