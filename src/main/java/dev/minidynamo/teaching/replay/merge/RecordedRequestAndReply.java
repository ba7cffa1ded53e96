package dev.minidynamo.teaching.replay.merge;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.jspecify.annotations.Nullable;

/**
 * A request from one node to another and its reply, with the times at which they left and arrived.
 *
 * @param received the time of arrival, or {@link #NEVER}
 * @param reply the reply, or {@link Reply.Failed} if the sender got none; null if unknown
 * @param replied the time at which the reply was sent, or {@link #NEVER}
 * @param replyReceived the time at which the sender got the reply or gave up, or {@link #NEVER}
 */
public record RecordedRequestAndReply(
        NodeId from,
        NodeId to,
        Key key,
        Request request,
        long sent,
        long received,
        @Nullable Reply reply,
        long replied,
        long replyReceived) {

    public static final long NEVER = Long.MAX_VALUE;

    /** Whether the sender found out that the receiver does not accept connections. */
    public boolean isRefusedByDeadProcess() {
        return reply instanceof Reply.Failed(var failure, _)
                && (failure == Reply.Failure.UNREACHABLE || failure == Reply.Failure.BROKEN);
    }

    /** Whether the receiver has durably stored the cell of a write, or a newer one. */
    public boolean isStored() {
        return reply != null && reply.isStored();
    }
}
