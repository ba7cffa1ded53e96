package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.protocol.Transport;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Forwards the messages of a node unchanged. Notes the messages about single keys, and the faults
 * of the node's links.
 */
final class MessageNoteTaker {

    /**
     * If anti-entropy fetches more than this many copies at once, only the copies of recently used
     * keys are noted.
     */
    private static final int FEW_COPIES = 16;

    private final ReplayNoteBuffer buffer;
    private final Supplier<List<Note.Fault>> faults;

    /**
     * The faults that were noted last. It is null at first, so that a new process takes a note even
     * if its links have no faults.
     */
    private @Nullable List<Note.Fault> lastFaults;

    MessageNoteTaker(ReplayNoteBuffer buffer, Supplier<List<Note.Fault>> faults) {
        this.buffer = buffer;
        this.faults = faults;
    }

    /** Notes the faults of the node's links if they have changed. */
    void noteFaults() {
        List<Note.Fault> now = faults.get();
        if (!now.equals(lastFaults)) {
            lastFaults = now;
            buffer.add(new Note.Links(now));
        }
    }

    /**
     * Notes changed faults of links before a message is noted. Otherwise, a replay could show the
     * message on a link that still appears cut. This is also done for messages without a key,
     * because a heartbeat makes the peer send its hints at once.
     */
    private void noteFaultsBeforeMessage(@Nullable Key key) {
        if (key == null || buffer.isNoted(key)) {
            noteFaults();
        }
    }

    /** Returns a transport that notes what the node sends to others, and their replies. */
    Transport sending(Transport real) {
        return (to, request, priority, timeoutMillis, onReply) -> {
            Key key = ReplayValueTruncator.keyOf(request);
            noteFaultsBeforeMessage(key);
            if (key == null || !buffer.isNoted(key)) {
                real.send(to, request, priority, timeoutMillis, onReply);
                return;
            }
            long call = buffer.newCall();
            buffer.add(new Note.Sent(call, key, to, ReplayValueTruncator.of(request)));
            real.send(
                    to,
                    request,
                    priority,
                    timeoutMillis,
                    reply -> {
                        buffer.add(new Note.Heard(call, key, ReplayValueTruncator.of(key, reply)));
                        onReply.accept(reply);
                    });
        };
    }

    /**
     * Returns a handler that notes what others send to the node {@code self}, its replies, and what
     * it stores then.
     */
    RequestHandler handling(NodeId self, RequestHandler real, CopyNoteTaker copies) {
        return (from, request, onReply) -> {
            Key key = ReplayValueTruncator.keyOf(request);
            noteFaultsBeforeMessage(key);
            if (request instanceof Request.Fetch) {
                real.handle(from, request, noteCopies(from, copies, onReply));
            } else if (key == null || !buffer.isNoted(key)) {
                real.handle(from, request, onReply);
            } else if (from.equals(self)) {
                copies.noteCopies(key, null);
                real.handle(from, request, looking(copies, key, request, onReply));
            } else {
                copies.noteCopies(key, null);
                long call = buffer.newCall();
                buffer.add(new Note.Received(call, key, from, ReplayValueTruncator.of(request)));
                Consumer<Reply> noted =
                        reply -> {
                            buffer.add(
                                    new Note.Replied(
                                            call, key, ReplayValueTruncator.of(key, reply)));
                            onReply.accept(reply);
                        };
                real.handle(from, request, looking(copies, key, request, noted));
            }
        };
    }

    private static Consumer<Reply> looking(
            CopyNoteTaker copies, Key key, Request request, Consumer<Reply> onReply) {
        return reply -> {
            copies.noteCopies(
                    key,
                    reply instanceof Reply.Written && request instanceof Request.Write write
                            ? write
                            : null);
            onReply.accept(reply);
        };
    }

    private Consumer<Reply> noteCopies(NodeId peer, CopyNoteTaker copies, Consumer<Reply> onReply) {
        return reply -> {
            if (reply instanceof Reply.Cells cells) {
                boolean few = cells.cells().size() <= FEW_COPIES;
                for (Reply.KeyCell keyCell : cells.cells()) {
                    if ((few || copies.isKnown(keyCell.key())) && buffer.isNoted(keyCell.key())) {
                        buffer.add(
                                new Note.Copied(
                                        keyCell.key(),
                                        peer,
                                        ReplayValueTruncator.of(keyCell.key(), keyCell.cell())));
                    }
                }
            }
            onReply.accept(reply);
        };
    }
}
