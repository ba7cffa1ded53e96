package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.replay.ReplayEvent.DeliveryPath;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;
import dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the messages by which a node gets a value that it has missed. */
final class RepairMessageFinder {

    /** The longest time in which a node stores a copy that it has fetched. */
    private static final long FETCH_MICROS = 5_000_000;

    private RepairMessageFinder() {}

    /** A cell on its way to a node's store, and when it left, arrived and was stored. */
    private record Transfer(
            DeliveryPath way,
            NodeId from,
            NodeId to,
            Key key,
            Cell cell,
            long sent,
            long received,
            long stored) {

        boolean isLate() {
            return received - sent > NodeCopyHistory.LATE_MICROS;
        }
    }

    /**
     * Returns a chapter for each delivery. Of several that bring a node the same value, the first
     * to arrive counts, and the chapters of the others begin after it is stored.
     */
    static List<ReplayChapter> chapters(MergedReplayNotes history, NodeCopyHistory copies) {
        List<ReplayChapter> chapters = new ArrayList<>();
        Map<List<Object>, Transfer> lastNeeded = new HashMap<>();
        for (Transfer one : transfers(history, copies)) {
            Transfer before = lastNeeded.get(List.of(one.to, one.key));
            boolean overlaps = before != null && before.stored >= one.received;
            boolean needless =
                    NodeCopyHistory.includes(copies.at(one.to, one.key, one.received - 1), one.cell)
                            || (before != null
                                    && overlaps
                                    && NodeCopyHistory.includes(before.cell, one.cell));
            if (isWorthAStep(one, needless)) {
                long micros = one.isLate() ? one.received : one.sent;
                long free = before == null ? micros : before.stored + 1;
                chapters.add(
                        new ReplayChapter(
                                Math.max(micros, free), one.key, describe(one, needless, copies)));
            }
            if (!needless) {
                lastNeeded.put(List.of(one.to, one.key), one);
            }
        }
        return chapters;
    }

    private static boolean isWorthAStep(Transfer one, boolean needless) {
        return one.way == DeliveryPath.HINT
                || (!needless && (one.way != DeliveryPath.LATE_WRITE || one.isLate()));
    }

    private static ReplayEvent describe(Transfer one, boolean needless, NodeCopyHistory copies) {
        Cell held = copies.at(one.to, one.key, one.stored);
        boolean known = held != null && NodeCopyHistory.includes(held, one.cell);
        return new ReplayEvent.Delivery(
                one.way,
                one.from.value(),
                one.to.value(),
                MessageLabel.assignment(one.key, one.cell),
                needless || !known,
                held != null && known ? MessageLabel.assignment(one.key, held) : "");
    }

    /** Returns the transfers that a node has stored, in the order of their arrival. */
    private static List<Transfer> transfers(MergedReplayNotes history, NodeCopyHistory copies) {
        List<Transfer> all = new ArrayList<>();
        for (RecordedRequestAndReply one : history.exchanges()) {
            if (one.request() instanceof Request.Write(var key, var cell, var cause, var hintFor)
                    && hintFor == null
                    && (one.reply() instanceof Reply.Written
                            || (one.isStored() && cause == Request.Cause.HINT))) {
                all.add(
                        new Transfer(
                                way(cause),
                                one.from(),
                                one.to(),
                                key,
                                cell,
                                one.sent(),
                                one.received(),
                                one.replied()));
            }
        }
        for (MergedReplayNotes.TimedNote dated : history.notes().reversed()) {
            if (dated.note() instanceof Note.Copied(var key, var to, var cell)) {
                long sent = dated.micros();
                long stored =
                        copies.gets(to, key, sent, copy -> NodeCopyHistory.includes(copy, cell));
                // A fetched copy may get lost, and only its receiver's store shows that it did not.
                if (stored - sent < FETCH_MICROS) {
                    long received = stored - sent > NodeCopyHistory.LATE_MICROS ? stored : sent;
                    all.add(
                            new Transfer(
                                    DeliveryPath.ANTI_ENTROPY,
                                    dated.node(),
                                    to,
                                    key,
                                    cell,
                                    sent,
                                    received,
                                    stored));
                }
            }
        }
        all.sort(Comparator.comparingLong(Transfer::received));
        return all;
    }

    private static DeliveryPath way(Request.Cause cause) {
        return switch (cause) {
            case CLIENT -> DeliveryPath.LATE_WRITE;
            case HINT -> DeliveryPath.HINT;
            case READ_REPAIR -> DeliveryPath.READ_REPAIR;
            case ANTI_ENTROPY -> DeliveryPath.HANDOVER;
        };
    }
}
