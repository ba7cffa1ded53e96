package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds one page of the keys of a range whose cells have yet to move to an owner, with their newest
 * entries. Unlike a {@link KeyRangeScan}, it also finds tombstones. The {@link KeyOrder} lacks
 * these, so the scan goes through whole indexes. Usually it has none to go through.
 */
public final class TransitScan {

    /** About a millisecond of the event loop. */
    private static final int ENTRIES_PER_STEP = 2_000;

    /** An index, and those of its entries that are in transit. */
    public record Source(KeyIndex index, Predicate<Slot> inTransit) {}

    private final Scheduler scheduler;
    private final Request.ListKeys request;
    private final NavigableMap<Key, IndexEntry> page;

    /** The part of the range that is left after keys were dropped from a page that was too long. */
    private KeyRange range;

    private int keyBytes;
    private boolean more;

    public TransitScan(Scheduler scheduler, Request.ListKeys request) {
        this.scheduler = scheduler;
        this.request = request;
        this.page = new TreeMap<>(request.order());
        this.range = request.range();
    }

    /** Goes through the sources in their order, which has to be the order in which cells move. */
    public void run(List<Source> sources, Consumer<Reply.Page> done) {
        if (sources.isEmpty()) {
            done.accept(
                    new Reply.Page(
                            page.values().stream().map(KeyRangeScan::pageEntryOf).toList(), more));
            return;
        }
        Source source = sources.getFirst();
        Predicate<Slot> wanted = slot -> source.inTransit.test(slot) && slot.isIn(range);
        IndexPageWalk.forEachPage(
                scheduler,
                leaf -> source.index.page(wanted, leaf, ENTRIES_PER_STEP),
                (entries, next) -> {
                    entries.forEach(this::add);
                    next.run();
                },
                () -> run(sources.subList(1, sources.size()), done));
    }

    private void add(IndexEntry entry) {
        if (!range.contains(entry.key())) {
            return;
        }
        keyBytes += page.containsKey(entry.key()) ? 0 : entry.key().bytes().length;
        page.merge(
                entry.key(),
                entry,
                (one, other) -> other.version().isNewerThan(one.version()) ? other : one);
        while (page.size() > request.limit() || keyBytes > KeyRangeScan.MAX_KEY_BYTES) {
            Key last = page.lastKey();
            page.remove(last);
            keyBytes -= last.bytes().length;
            range = request.reverse() ? range.after(last) : range.before(last.bytes());
            more = true;
        }
    }
}
