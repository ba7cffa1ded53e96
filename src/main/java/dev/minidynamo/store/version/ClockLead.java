package dev.minidynamo.store.version;

/**
 * How far a node's clock is ahead of the majority's clocks, if that is more than allowed.
 *
 * @param estimated whether the node cannot ask some nodes for their time. Its own clock may then be
 *     right, because it cannot tell whether the other clocks have jumped together with it
 */
public record ClockLead(long millis, long allowedMillis, boolean estimated) {

    /** Returns a clause for the node's log, its health and the answers to its clients. */
    public String describe() {
        String ahead =
                "this node's clock is "
                        + millis
                        + " ms ahead of the majority's; at most "
                        + allowedMillis
                        + " ms are allowed";
        return estimated
                ? ahead
                        + ". It cannot ask some nodes for their time; if its clock is right, as"
                        + " after a sleep of the computer, end the split or restart this node"
                : ahead;
    }
}
