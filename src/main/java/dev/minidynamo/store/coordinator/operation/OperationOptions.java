package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.extensions.batches.BatchOperation;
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
 * @param tentative whether the request gives up as soon as memory is short for what it reads,
 *     because its {@link BatchOperation} will repeat it
 * @param complete whether a read or a list hears every member that is up, so that it finds each
 *     acknowledged write (P16)
 * @param repeated whether the node repeats the read for a client that waits. It is then left out of
 *     the counts of requests, and of replays
 */
public record OperationOptions(
        int quorum,
        QuorumMode mode,
        long timeoutMillis,
        @Nullable Siblings context,
        boolean repairs,
        long deadlineMillis,
        boolean tentative,
        boolean complete,
        boolean repeated) {

    public static final long NO_DEADLINE = Long.MAX_VALUE;

    public OperationOptions(
            int quorum,
            QuorumMode mode,
            long timeoutMillis,
            @Nullable Siblings context,
            boolean repairs,
            long deadlineMillis) {
        this(quorum, mode, timeoutMillis, context, repairs, deadlineMillis, false, false, false);
    }

    public OperationOptions(
            int quorum,
            QuorumMode mode,
            long timeoutMillis,
            @Nullable Siblings context,
            boolean repairs) {
        this(quorum, mode, timeoutMillis, context, repairs, NO_DEADLINE);
    }

    public OperationOptions(
            int quorum, QuorumMode mode, long timeoutMillis, @Nullable Siblings context) {
        this(quorum, mode, timeoutMillis, context, true);
    }

    public OperationOptions(int quorum, QuorumMode mode, long timeoutMillis) {
        this(quorum, mode, timeoutMillis, null);
    }

    public OperationOptions withContext(@Nullable Siblings read) {
        return new OperationOptions(
                quorum,
                mode,
                timeoutMillis,
                read,
                repairs,
                deadlineMillis,
                tentative,
                complete,
                repeated);
    }

    public OperationOptions withDeadline(long millis) {
        return new OperationOptions(
                quorum,
                mode,
                timeoutMillis,
                context,
                repairs,
                millis,
                tentative,
                complete,
                repeated);
    }

    public OperationOptions asTentative() {
        return new OperationOptions(
                quorum,
                mode,
                timeoutMillis,
                context,
                repairs,
                deadlineMillis,
                true,
                complete,
                repeated);
    }

    public OperationOptions withComplete(boolean hearsAll) {
        return new OperationOptions(
                quorum,
                mode,
                timeoutMillis,
                context,
                repairs,
                deadlineMillis,
                tentative,
                hearsAll,
                repeated);
    }

    public OperationOptions withRepeated(boolean again) {
        return new OperationOptions(
                quorum,
                mode,
                timeoutMillis,
                context,
                repairs,
                deadlineMillis,
                tentative,
                complete,
                again);
    }

    public boolean hasDeadline() {
        return deadlineMillis != NO_DEADLINE;
    }
}
