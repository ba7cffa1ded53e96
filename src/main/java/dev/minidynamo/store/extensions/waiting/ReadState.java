package dev.minidynamo.store.extensions.waiting;

import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NumberPadding;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What a client that waits needs to know about the outcome of a read or a list.
 *
 * @param tag names the keys and versions of the answer, and is the same at every node; null if
 *     there is no value, or if the read has failed
 * @param expiresAtMillis the time at which the first of its values expires, or {@link
 *     Long#MAX_VALUE}
 * @param cost the work of the read, counted in reads of one small value
 * @param keys the number of keys on a page; 0 for a read
 * @param continues whether another page follows
 */
public record ReadState(
        boolean failed,
        @Nullable String tag,
        long expiresAtMillis,
        int cost,
        long valueBytes,
        int keys,
        boolean continues) {

    private static final ReadState FAILED =
            new ReadState(true, null, Long.MAX_VALUE, 1, 0, 0, false);

    /** The members search their indexes. {@link ListCostMeter} counts the requests of a list. */
    private static final int LIST_COST = 3;

    private static final int ENTRIES_PER_COST = 100;
    private static final int BYTES_PER_COST = 64 << 10;

    /** The tag of a single value is its version. */
    public static ReadState of(ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Unavailable) {
            return FAILED;
        }
        List<Cell.Live> values = outcome.values();
        Summary summary = new Summary();
        values.forEach(summary::add);
        String tag =
                switch (values.size()) {
                    case 0 -> null;
                    case 1 -> values.getFirst().version().toString();
                    default -> summary.tag();
                };
        return new ReadState(
                false,
                tag,
                summary.expiresAtMillis,
                1 + summary.costOfBytes(),
                summary.valueBytes,
                0,
                false);
    }

    public static ReadState of(ListOutcome outcome) {
        if (!(outcome instanceof ListOutcome.Page page)) {
            return FAILED;
        }
        Summary summary = new Summary();
        page.entries().forEach(summary::add);
        page.values().forEach(values -> values.forEach(summary::add));
        summary.mix(page.next() == null ? 0 : page.next().token());
        page.unheard().forEach(node -> summary.mix(node.value().hashCode()));
        int cost = LIST_COST + page.entries().size() / ENTRIES_PER_COST + summary.costOfBytes();
        return new ReadState(
                false,
                summary.tag(),
                summary.expiresAtMillis,
                cost,
                summary.valueBytes,
                page.entries().size(),
                page.next() != null);
    }

    public ReadState plusCost(int more) {
        return new ReadState(
                failed, tag, expiresAtMillis, cost + more, valueBytes, keys, continues);
    }

    /** Whether this page could be an earlier one that has ended early. */
    boolean mayBeBeginningOf(ReadState earlier) {
        return continues && keys < earlier.keys;
    }

    private static final class Summary {

        /** 2^64 divided by the golden ratio, which spreads each bit over the higher ones. */
        private static final long SPREAD = 0x9E3779B97F4A7C15L;

        private long hash = SPREAD;
        private long expiresAtMillis = Long.MAX_VALUE;
        private long valueBytes;

        /**
         * The size counts, because a cart keeps its version if an older value is merged into it.
         */
        void add(Reply.PageEntry entry) {
            mix(entry.key().token());
            mix(entry.valueBytes());
            add(entry.version(), entry.deadSinceMillis());
        }

        void add(Cell.Live value) {
            valueBytes += value.valueBytes();
            add(value.version(), value.deadSinceMillis());
        }

        private void add(Version version, long deadSinceMillis) {
            mix(version.timestamp());
            mix(version.writer().value().hashCode());
            mix(version.incarnation());
            expiresAtMillis = Math.min(expiresAtMillis, deadSinceMillis);
        }

        void mix(long number) {
            hash = Long.rotateLeft((hash ^ number) * SPREAD, 29);
        }

        String tag() {
            return NumberPadding.hex(hash, 16);
        }

        int costOfBytes() {
            return (int) (valueBytes / BYTES_PER_COST);
        }
    }
}
