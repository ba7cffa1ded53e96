package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.Siblings;

import org.jspecify.annotations.Nullable;

/**
 * The options of one request.
 *
 * @param quorum the number of replicas that must answer: R for a read, W for a write
 * @param context the versions that the client has read of a key that keeps siblings. A write
 *     replaces them. Null for a read, or if the client sent no context
 * @param repairs whether a read repairs the replicas that are behind. A strict read always does
 * @param deadlineMillis the latest time, in milliseconds since 1970, that the version of a write
 *     may have (P2), and at which a line of a batch may start
 * @param complete whether a read or a list hears every member that is up, so that it finds each
 *     acknowledged write (P16)
 */
public record OperationOptions(
        int quorum,
        QuorumMode mode,
        long timeoutMillis,
        @Nullable Siblings context,
        boolean repairs,
        long deadlineMillis,
        boolean complete,
        Purpose purpose) {

    /** What the caller does with the outcome. */
    public enum Purpose {
        /** A client gets the outcome. */
        CLIENT,
        /** The request gives up as soon as memory is short, and the caller then repeats it. */
        TENTATIVE,
        /** The node reads for itself. The read is left out of the counts, and of replays. */
        INTERNAL;

        /** Whether an outcome counts as a request of a client. */
        public boolean isCounted(boolean failedUnderOverload) {
            return this == CLIENT || (this == TENTATIVE && !failedUnderOverload);
        }
    }

    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /** Returns the options of a client's request that sets nothing else. */
    public static OperationOptions of(int quorum, QuorumMode mode, long timeoutMillis) {
        return new OperationOptions(
                quorum, mode, timeoutMillis, null, true, NO_DEADLINE, false, Purpose.CLIENT);
    }

    public OperationOptions withContext(@Nullable Siblings read) {
        return new OperationOptions(
                quorum, mode, timeoutMillis, read, repairs, deadlineMillis, complete, purpose);
    }

    public OperationOptions withRepairs(boolean repair) {
        return new OperationOptions(
                quorum, mode, timeoutMillis, context, repair, deadlineMillis, complete, purpose);
    }

    public OperationOptions withDeadline(long millis) {
        return new OperationOptions(
                quorum, mode, timeoutMillis, context, repairs, millis, complete, purpose);
    }

    public OperationOptions withComplete(boolean hearsAll) {
        return new OperationOptions(
                quorum, mode, timeoutMillis, context, repairs, deadlineMillis, hearsAll, purpose);
    }

    public OperationOptions withPurpose(Purpose other) {
        return new OperationOptions(
                quorum, mode, timeoutMillis, context, repairs, deadlineMillis, complete, other);
    }

    public boolean hasDeadline() {
        return deadlineMillis != NO_DEADLINE;
    }
}
