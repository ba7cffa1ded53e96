package dev.minidynamo.replay.film;

import dev.minidynamo.model.Cell;
import dev.minidynamo.model.Key;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.protocol.Request;
import dev.minidynamo.model.protocol.Request.Cause;
import dev.minidynamo.replay.notes.Note;
import dev.minidynamo.replay.order.Exchange;
import dev.minidynamo.replay.order.History;
import dev.minidynamo.simulator.recording.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the messages by which a node gets a value that it has missed. */
final class Deliveries {

    private Deliveries() {}

    private record Delivery(
            NodeId from, NodeId to, Key key, Cell cell, Cause cause, long sent, long received) {

        boolean isLate() {
            return received != Exchange.NEVER && received - sent > Copies.LATE_MICROS;
        }
    }

    /**
     * Returns a chapter for each delivery. They are judged in the order in which they are shown, so
     * that only the first one says that the node now has the value.
     */
    static List<Chapter> chapters(History history, Copies copies) {
        List<Chapter> chapters = new ArrayList<>();
        for (Delivery one : deliveries(history)) {
            Cell had = copies.including(one.cell, one.to, one.key, one.received);
            Happening what = describe(one, had);
            if (what != null) {
                long micros = what instanceof Happening.LateWrite ? one.received : one.sent;
                chapters.add(new Chapter(micros, one.key, what));
            }
            if (had == null) {
                copies.delivers(one.to, one.key, one.cell, one.sent);
            }
        }
        return chapters;
    }

    private static List<Delivery> deliveries(History history) {
        List<Delivery> all = new ArrayList<>();
        for (Exchange one : history.exchanges()) {
            if (one.request() instanceof Request.Write(var key, var cell, var cause, var hintFor)
                    && hintFor == null
                    && one.isStored()) {
                all.add(
                        new Delivery(
                                one.from(),
                                one.to(),
                                key,
                                cell,
                                cause,
                                one.sent(),
                                one.received()));
            }
        }
        for (History.Dated dated : history.notes()) {
            if (dated.note() instanceof Note.Copied(var key, var to, var cell)) {
                long at = dated.micros();
                all.add(new Delivery(dated.node(), to, key, cell, Cause.ANTI_ENTROPY, at, at));
            }
        }
        all.sort(Comparator.comparingLong(Delivery::sent));
        return all;
    }

    /** Returns null if the delivery is not worth a step. */
    private static @Nullable Happening describe(Delivery one, @Nullable Cell had) {
        String from = one.from.value();
        String to = one.to.value();
        String what = Words.assignment(one.key, one.cell);
        return switch (one.cause) {
            case HINT -> {
                String already = had == null ? "" : Words.assignment(one.key, had);
                yield new Happening.HintDelivered(from, to, what, already);
            }
            case READ_REPAIR -> had == null ? new Happening.ReadRepair(from, to, what) : null;
            case ANTI_ENTROPY -> had == null ? new Happening.AntiEntropy(from, to, what) : null;
            case CLIENT ->
                    had == null && one.isLate() ? new Happening.LateWrite(from, to, what) : null;
        };
    }
}
