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
            DeliveryPath path,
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
     * Returns a chapter for each delivery of a missed value. If several deliveries bring a node the
     * same value, the first to arrive counts as the repair. The chapters of the others begin after
     * the value is stored.
     */
    static List<ReplayChapter> chapters(MergedReplayNotes history, NodeCopyHistory copies) {
        List<ReplayChapter> chapters = new ArrayList<>();
        Map<List<Object>, Transfer> lastNeeded = new HashMap<>();
        for (Transfer transfer : transfers(history, copies)) {
            Transfer before = lastNeeded.get(List.of(transfer.to, transfer.key));
            boolean overlaps = before != null && before.stored >= transfer.received;
            boolean needless =
                    NodeCopyHistory.includes(
                                    copies.at(transfer.to, transfer.key, transfer.received - 1),
                                    transfer.cell)
                            || (before != null
                                    && overlaps
                                    && NodeCopyHistory.includes(before.cell, transfer.cell));
            if (isWorthAStep(transfer, needless)) {
                long micros = transfer.isLate() ? transfer.received : transfer.sent;
                long free = before == null ? micros : before.stored + 1;
                chapters.add(
                        new ReplayChapter(
                                Math.max(micros, free),
                                transfer.key,
                                describe(transfer, needless, copies)));
            }
            if (!needless) {
                lastNeeded.put(List.of(transfer.to, transfer.key), transfer);
            }
        }
        return chapters;
    }

    private static boolean isWorthAStep(Transfer transfer, boolean needless) {
        return transfer.path == DeliveryPath.HINT
                || (!needless && (transfer.path != DeliveryPath.LATE_WRITE || transfer.isLate()));
    }

    private static ReplayEvent describe(
            Transfer transfer, boolean needless, NodeCopyHistory copies) {
        Cell held = copies.at(transfer.to, transfer.key, transfer.stored);
        boolean known = held != null && NodeCopyHistory.includes(held, transfer.cell);
        return new ReplayEvent.Delivery(
                transfer.path,
                transfer.from.value(),
                transfer.to.value(),
                MessageLabel.assignment(transfer.key, transfer.cell),
                needless || !known,
                held != null && known ? MessageLabel.assignment(transfer.key, held) : "");
    }

    /** Returns the transfers that a node has stored, in the order of their arrival. */
    private static List<Transfer> transfers(MergedReplayNotes history, NodeCopyHistory copies) {
        List<Transfer> all = new ArrayList<>();
        for (RecordedRequestAndReply exchange : history.exchanges()) {
            if (exchange.request()
                            instanceof Request.Write(var key, var cell, var cause, var hintFor)
                    && hintFor == null
                    && (exchange.reply() instanceof Reply.Written
                            || (exchange.isStored() && cause == Request.Cause.HINT))) {
                all.add(
                        new Transfer(
                                pathOf(cause),
                                exchange.from(),
                                exchange.to(),
                                key,
                                cell,
                                exchange.sent(),
                                exchange.received(),
                                exchange.replied()));
            }
        }
        for (MergedReplayNotes.TimedNote timed : history.notes().reversed()) {
            if (timed.note() instanceof Note.Copied(var key, var to, var cell)) {
                long sent = timed.micros();
                long stored =
                        copies.gets(to, key, sent, copy -> NodeCopyHistory.includes(copy, cell));
                // A fetched copy may get lost on the way, so it counts only if the receiver stored
                // it soon afterwards.
                if (stored - sent < FETCH_MICROS) {
                    long received = stored - sent > NodeCopyHistory.LATE_MICROS ? stored : sent;
                    all.add(
                            new Transfer(
                                    DeliveryPath.ANTI_ENTROPY,
                                    timed.node(),
                                    to,
                                    key,
                                    cell,
                                    sent,
                                    received,
                                    stored));
                }
            }
        }
        all.removeIf(transfer -> transfer.key.isHidden());
        all.sort(Comparator.comparingLong(Transfer::received));
        return all;
    }

    private static DeliveryPath pathOf(Request.Cause cause) {
        return switch (cause) {
            case CLIENT -> DeliveryPath.LATE_WRITE;
            case HINT -> DeliveryPath.HINT;
            case READ_REPAIR -> DeliveryPath.READ_REPAIR;
            case ANTI_ENTROPY -> DeliveryPath.HANDOVER;
        };
    }
}
