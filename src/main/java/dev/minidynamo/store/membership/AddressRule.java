package dev.minidynamo.store.membership;

import org.jspecify.annotations.Nullable;

/**
 * Decides at which address a node looks for another member. The address changes when the member's
 * machine is replaced, and both machines may run for a while.
 *
 * <p>A node changes only to an address that the member itself has claimed. The first of these that
 * applies decides whether it does:
 *
 * <ol>
 *   <li>If the operator's {@code nodes.json} names the address in use, that address stays.
 *   <li>If there is a <i>senior</i>, the node uses the claimed address once the senior does. The
 *       senior is the first member in the ring's list that is up, and that comes before this node.
 *       Nodes that join are added to the end of the list, so the senior usually has a {@code
 *       nodes.json}, and no two nodes follow each other.
 *   <li>Otherwise, the node uses the claimed address once the member has left the one in use. A
 *       replaced machine that has kept running does not count, or it would take over whenever the
 *       new machine restarts.
 * </ol>
 *
 * <p>Example: n1 and n2 have a {@code nodes.json}, and n3 has joined. The operator starts a new
 * machine for n2, and restarts n1 with its address. n3 follows n1 to the new machine, even if the
 * old one still answers. If the new machine fails later and the old one runs, n3 still agrees with
 * n1, and does not return to the outdated data of the old one.
 */
final class AddressRule {

    /**
     * What a node knows about the address of one member.
     *
     * @param inUse the address to which the node sends its requests for the member
     * @param listed whether the operator's {@code nodes.json} has this address for the member
     * @param claimed the address that the member has named for itself
     * @param ofSenior the address that the senior uses for the member; null without a senior
     * @param hasLeft whether the member has been sending heartbeats for a while, although it does
     *     not answer at the address in use; false if the claim is that of a replaced machine
     */
    record Facts(
            String inUse,
            boolean listed,
            String claimed,
            @Nullable String ofSenior,
            boolean hasLeft) {}

    private AddressRule() {}

    static String choose(Facts facts) {
        if (facts.listed()) {
            return facts.inUse();
        }
        if (facts.ofSenior() != null) {
            return facts.claimed().equals(facts.ofSenior()) ? facts.claimed() : facts.inUse();
        }
        return facts.hasLeft() ? facts.claimed() : facts.inUse();
    }
}
