package dev.minidynamo.client.bulk;

import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.client.ClientException;

import org.jspecify.annotations.Nullable;

/**
 * What has become of one request that {@link BatchSender} has sent.
 *
 * @param context the context that a read of a cart has returned, or that of a failed write
 * @param failure why the request has failed; null if it has succeeded, or was not attempted
 */
record LineResult(RequestOutcome outcome, String context, @Nullable ClientException failure) {

    static final LineResult NOT_ATTEMPTED = new LineResult(RequestOutcome.NOT_ATTEMPTED, "", null);

    boolean succeeded() {
        return switch (outcome) {
            case WRITTEN, EXPIRED, FOUND, NOT_FOUND -> true;
            default -> false;
        };
    }

    /** Whether a write has failed, and may still take effect (P2). */
    boolean mayTakeEffect() {
        return outcome == RequestOutcome.INDETERMINATE || outcome == RequestOutcome.DISK_FULL;
    }

    /**
     * Combines this result with that of an earlier attempt. If this attempt has failed, the earlier
     * one may still have stored the write.
     */
    LineResult after(LineResult earlier) {
        if (succeeded()) {
            return this;
        }
        return new LineResult(
                earlier.mayTakeEffect() ? earlier.outcome : outcome,
                context.isEmpty() ? earlier.context : context,
                failure == null ? earlier.failure : failure);
    }
}
