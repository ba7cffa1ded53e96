package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Siblings;

import org.jspecify.annotations.Nullable;

/**
 * The options of one request.
 *
 * @param quorum the number of replicas that must answer: R for a read, W for a write
 * @param context the versions that the client has read of a key that keeps siblings. A write
 *     replaces them. Null for a read, or if the client sent no context
 * @param repairs whether a read repairs the replicas that are behind. A strict read always does
 */
public record OperationOptions(
        int quorum,
        QuorumMode mode,
        long timeoutMillis,
        @Nullable Siblings context,
        boolean repairs) {

    public OperationOptions(
            int quorum, QuorumMode mode, long timeoutMillis, @Nullable Siblings context) {
        this(quorum, mode, timeoutMillis, context, true);
    }

    public OperationOptions(int quorum, QuorumMode mode, long timeoutMillis) {
        this(quorum, mode, timeoutMillis, null);
    }
}
