package dev.minidynamo.teaching.replay.merge;

import static dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply.NEVER;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.jspecify.annotations.Nullable;

/**
 * What one of the two nodes has noted about a request between them.
 *
 * @param process the number of the process that took the notes
 * @param began when the request was sent or arrived
 * @param ended when the reply arrived or was sent; {@link RecordedRequestAndReply#NEVER} if the
 *     process ended before
 */
record PeerRequestNotes(
        int process,
        NodeId from,
        NodeId to,
        Key key,
        Request request,
        long began,
        @Nullable Reply reply,
        long ended) {

    /** The assumed time of a message whose sender or receiver has lost its notes. */
    private static final long FLIGHT_MICROS = 200;

    /** The parts that are equal in the notes of both nodes. */
    record Content(NodeId from, NodeId to, Key key, Request request) {}

    Content content() {
        return new Content(from, to, key, request);
    }

    PeerRequestNotes answered(Reply with, long at) {
        return new PeerRequestNotes(process, from, to, key, request, began, with, at);
    }

    PeerRequestNotes shifted(long micros) {
        long end = ended == NEVER ? NEVER : ended + micros;
        return new PeerRequestNotes(process, from, to, key, request, began + micros, reply, end);
    }

    private boolean isAnswered() {
        return reply != null && !(reply instanceof Reply.Failed);
    }

    /** Returns the exchange that both nodes have noted. */
    static RecordedRequestAndReply both(PeerRequestNotes sender, PeerRequestNotes receiver) {
        if (receiver.reply == null && sender.isAnswered()) {
            return sender.bySender(); // the receiver was killed before its reply was read
        }
        long received = Math.max(receiver.began, sender.began + 1);
        long replied = receiver.ended == NEVER ? NEVER : Math.max(receiver.ended, received + 1);
        boolean replyArrived = sender.isAnswered() && replied != NEVER;
        return new RecordedRequestAndReply(
                sender.from,
                sender.to,
                sender.key,
                sender.request,
                sender.began,
                received,
                receiver.reply,
                replied,
                replyArrived ? Math.max(sender.ended, replied + 1) : NEVER);
    }

    /**
     * Returns the exchange according to the sender. If there was a reply, the receiver must have
     * got the request, and was killed before its notes were read.
     */
    RecordedRequestAndReply bySender() {
        if (!isAnswered()) {
            return new RecordedRequestAndReply(
                    from, to, key, request, began, NEVER, reply, NEVER, ended);
        }
        long third = (ended - began) / 3;
        return new RecordedRequestAndReply(
                from, to, key, request, began, began + third, reply, ended - third, ended);
    }

    /**
     * Returns the exchange according to the notes of the receiver alone. This is needed if the
     * sender was killed.
     */
    RecordedRequestAndReply byReceiver() {
        return new RecordedRequestAndReply(
                from, to, key, request, began - FLIGHT_MICROS, began, reply, ended, NEVER);
    }
}
