package dev.minidynamo.store.hints;

import dev.minidynamo.store.model.NodeId;

import java.util.List;

/**
 * The hints that a node holds, and its counters since it started.
 *
 * @param paused whether delivery is paused by {@link HintManager#setPaused}
 * @param adopted the number of hints that this node has moved to its own store, because their
 *     target left the ring
 * @param off whether hints are switched off, so that each one is refused
 */
public record HintStatus(
        long count,
        long bytes,
        long logBytes,
        boolean paused,
        List<Target> targets,
        long adopted,
        boolean off) {

    /** Says why the {@link Target#overflowed} hints were refused, as the end of a sentence. */
    public String overflowReason() {
        return off
                ? "hints are switched off"
                : "they have reached their limit of memory or disk space";
    }

    /** Whether the hints for a node are at their limit. */
    public boolean isFullFor(NodeId node) {
        return targets.stream().anyMatch(hints -> hints.full && hints.target.equals(node));
    }

    /**
     * The hints for one target, and the counters for this target since the node started.
     *
     * @param hidden the part of {@code count} that is ballots and proposals
     * @param overflowed the number of hints that were refused because the limit was reached
     * @param setAside the number of hints that the target could not read
     * @param damaged the number of hints, or parts of the log, that failed their checksum
     * @param window the number of hints that may be under way at once
     * @param full whether the hints are at their limit
     */
    public record Target(
            NodeId target,
            long count,
            long hidden,
            long bytes,
            long oldestAgeMillis,
            long logBytes,
            int segments,
            long stored,
            long delivered,
            long expired,
            long overflowed,
            long setAside,
            long damaged,
            long refused,
            long failed,
            int window,
            String lastProblem,
            boolean full) {

        /** Returns the number of hints for clients' keys. */
        public long clientKeys() {
            return count - hidden;
        }
    }
}
