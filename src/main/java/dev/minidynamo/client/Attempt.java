package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

/**
 * What has become of one request or batch at one server.
 *
 * @param answer null if there is none
 * @param problem why there is no answer
 */
public record Attempt(Result result, @Nullable ServerAnswer answer, String problem, Timing timing) {

    public enum Result {
        /** A node has carried out the request, or has refused it for good. */
        ANSWERED,
        /** A node has carried out only some lines of the batch. */
        PARTLY_DONE,
        /** The request has reached a node after its deadline. */
        LATE,
        /** A server has refused the batch because it is too large, or took too long to upload. */
        TOO_LARGE,
        /** The cluster cannot carry out the request now. */
        UNAVAILABLE,
        /**
         * A write or batch may have reached a node, but there is no answer, or only that of a
         * proxy.
         */
        UNANSWERED,
        /** No node has answered, and nothing can have been written. */
        UNREACHABLE
    }

    /**
     * The size and the times of one attempt.
     *
     * @param bytes the size of the keys and values
     * @param allowedMillis the time from the start to the deadline
     * @param openMillis for a write that got no answer, the remaining time during which it could
     *     still overwrite a later write
     */
    record Timing(long bytes, long allowedMillis, long tookMillis, long openMillis) {

        /** The timing of a single read, or of a write that was not sent. */
        static final Timing NONE = new Timing(0, 0, 0, 0);
    }

    static Attempt of(ServerAnswer answer, Timing timing) {
        return new Attempt(
                answer.http().isUnavailable() ? Result.UNAVAILABLE : Result.ANSWERED,
                answer,
                "",
                timing);
    }

    static Attempt unreachable(String problem) {
        return new Attempt(Result.UNREACHABLE, null, problem, Timing.NONE);
    }

    public Attempt as(Result other) {
        return new Attempt(other, answer, problem, timing);
    }

    /** Whether a write can have been stored even if this attempt has failed (P2). */
    public boolean mayBeStored() {
        return result == Result.UNANSWERED
                || (!timing.equals(Timing.NONE) && answer != null && answer.mayBeStored());
    }
}
