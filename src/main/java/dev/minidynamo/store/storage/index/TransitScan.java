package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.PageEntry;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds one page of the keys of a range whose cells have yet to move to an owner. It is a {@link
 * KeyRangeScan} that also finds tombstones and expired values. Usually it has no index to search.
 *
 * <p>The limit of the page counts all keys that the scan passes, so that a page does not search a
 * whole store for its last few copies in transit. If more keys follow, the page ends with the last
 * key that was passed, even if that key stays where it is.
 */
public final class TransitScan {

    /** An index, and those of its entries that are in transit. */
    public record Source(KeyIndex index, Predicate<Slot> inTransit) {}

    private final Scheduler scheduler;
    private final List<Source> sources;
    private final List<KeyIndex> indexes;
    private final Request.ListKeys request;
    private final List<PageEntry> found = new ArrayList<>();

    public TransitScan(Scheduler scheduler, List<Source> sources, Request.ListKeys request) {
        this.scheduler = scheduler;
        this.sources = sources;
        this.indexes = sources.stream().map(Source::index).toList();
        this.request = request;
    }

    public void run(Consumer<Reply.Page> done) {
        List<KeyOrder> orders = new ArrayList<>();
        for (Source source : sources) {
            orders.add(source.index.order());
            orders.add(source.index.tombstoneOrder());
        }
        new KeyRangeScan(scheduler, orders, this::pass, request, KeyOrder.BEFORE_ALL_MILLIS)
                .run(passed -> {
                    if (passed.more()
                            && (found.isEmpty()
                                    || !found.getLast().equals(passed.entries().getLast()))) {
                        found.add(passed.entries().getLast());
                    }
                    done.accept(new Reply.Page(found, passed.more()));
                });
    }

    /** Returns the newest entry of a key, and keeps it for the page if the key is in transit. */
    private PageEntry pass(Key key) {
        PageEntry entry = KeyRangeScan.newestEntry(indexes, key);
        for (Source source : sources) {
            Slot slot = source.index.find(key);
            if (slot != null && source.inTransit.test(slot)) {
                found.add(entry);
                break;
            }
        }
        return entry;
    }
}
