package dev.minidynamo.api;

import java.util.List;

/**
 * How many requests with one {@link QuorumSetting} have failed, and how many reads were old. The
 * dashboard's traffic and the scenario "Compare quorums" both count with it.
 *
 * @param oldReads the successful reads that have missed a write which had been acknowledged, or
 *     returned by another read, before they began
 */
public record RequestCounts(
        int reads, int failedReads, int writes, int failedWrites, int oldReads) {

    public static final RequestCounts NONE = new RequestCounts(0, 0, 0, 0, 0);

    /** The headings of {@link #figures}. */
    public static final List<String> HEADINGS =
            List.of("Failed reads", "Failed writes", "Old reads");

    /** The text of a cell, and whether it counts at least one failed request or old read. */
    public record Figure(String text, boolean bad) {

        static final Figure NONE = new Figure("–", false);

        private static Figure of(int part, int total) {
            return total == 0 ? NONE : new Figure(part + " of " + total, part > 0);
        }
    }

    public RequestCounts plusRead(boolean old) {
        return new RequestCounts(
                reads + 1, failedReads, writes, failedWrites, oldReads + (old ? 1 : 0));
    }

    public RequestCounts plusFailedRead() {
        return new RequestCounts(reads + 1, failedReads + 1, writes, failedWrites, oldReads);
    }

    public RequestCounts plusWrite() {
        return new RequestCounts(reads, failedReads, writes + 1, failedWrites, oldReads);
    }

    public RequestCounts plusFailedWrite() {
        return new RequestCounts(reads, failedReads, writes + 1, failedWrites + 1, oldReads);
    }

    public int requests() {
        return reads + writes;
    }

    public int failed() {
        return failedReads + failedWrites;
    }

    public int succeeded() {
        return requests() - failed();
    }

    /**
     * Returns the number of reads that could have been old. If no write has succeeded, there was
     * nothing to miss, so the absence of old reads proves nothing.
     */
    public int testedReads() {
        return writes == failedWrites && oldReads == 0 ? 0 : reads - failedReads;
    }

    public List<Figure> figures() {
        return List.of(
                Figure.of(failedReads, reads),
                Figure.of(failedWrites, writes),
                Figure.of(oldReads, testedReads()));
    }
}
