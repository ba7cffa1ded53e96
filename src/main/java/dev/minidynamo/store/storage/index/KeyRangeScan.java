package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Finds one page of the keys of a range for which at least one of some logs has a value. The entry
 * of a key is the newest one in these logs, even if that is a delete.
 *
 * <p>The scan goes through the range in parts of one block of the {@link KeyOrder}, and lets other
 * tasks of the event loop run in between. It reads a part in all logs at once, so that a cell which
 * moves from one log to another is not missed.
 *
 * <p>It leaves out hidden keys, unless it was created by {@link #ofHiddenKeys}.
 */
public final class KeyRangeScan {

    /** About a millisecond of the event loop. */
    private static final int PARTS_PER_STEP = 12;

    /** Bounds the reply. A page of 1,000 keys always fits; one of more keys can end earlier. */
    public static final int MAX_KEY_BYTES = 1 << 20;

    private final Scheduler scheduler;
    private final List<KeyOrder> orders;
    private final Function<Key, Reply.PageEntry> entryOf;
    private final Request.ListKeys request;
    private final long nowMillis;
    private final List<Reply.PageEntry> page = new ArrayList<>();

    private boolean findsHiddenKeys;
    private KeyRange remaining;
    private int keyBytes;

    public KeyRangeScan(
            Scheduler scheduler, List<KeyIndex> indexes, Request.ListKeys request, long nowMillis) {
        this(
                scheduler,
                indexes.stream().map(KeyIndex::order).toList(),
                key -> newestEntry(indexes, key),
                request,
                nowMillis);
    }

    /** Creates a scan of the keys in some orders, with a function that gives their entries. */
    KeyRangeScan(
            Scheduler scheduler,
            List<KeyOrder> orders,
            Function<Key, Reply.PageEntry> entryOf,
            Request.ListKeys request,
            long nowMillis) {
        this.scheduler = scheduler;
        this.orders = orders;
        this.entryOf = entryOf;
        this.request = request;
        this.nowMillis = nowMillis;
        this.remaining = request.range();
    }

    /** Returns a scan for a range of hidden keys. */
    public static KeyRangeScan ofHiddenKeys(
            Scheduler scheduler, KeyIndex index, Request.ListKeys request, long nowMillis) {
        KeyRangeScan scan = new KeyRangeScan(scheduler, List.of(index), request, nowMillis);
        scan.findsHiddenKeys = true;
        return scan;
    }

    public void run(Consumer<Reply.Page> done) {
        for (int parts = 0; parts < PARTS_PER_STEP && !remaining.isEmpty(); parts++) {
            for (Key key : keysOf(takePart())) {
                keyBytes += key.bytes().length;
                if (page.size() >= request.limit() || keyBytes > MAX_KEY_BYTES) {
                    done.accept(new Reply.Page(page, /* more= */ true));
                    return;
                }
                page.add(entryOf.apply(key));
            }
        }
        if (remaining.isEmpty()) {
            done.accept(new Reply.Page(page, /* more= */ false));
        } else {
            scheduler.execute(() -> run(done));
        }
    }

    /** Removes the next part from the remaining range, and returns it. */
    private KeyRange takePart() {
        KeyRange part = remaining;
        for (KeyOrder order : orders) {
            part = order.firstPart(part, request.reverse(), nowMillis);
        }
        byte[] end = part.end();
        remaining =
                request.reverse() || end == null
                        ? remaining.before(part.start())
                        : remaining.from(end);
        if (!findsHiddenKeys) {
            remaining = remaining.trim(HiddenKey.RESERVED);
        }
        return part;
    }

    private Set<Key> keysOf(KeyRange part) {
        Set<Key> keys = new TreeSet<>(request.order());
        for (KeyOrder order : orders) {
            order.alive(part, nowMillis).forEach(slot -> keys.add(slot.key()));
        }
        keys.removeIf(key -> key.isHidden() != findsHiddenKeys);
        return keys;
    }

    static Reply.PageEntry newestEntry(List<KeyIndex> indexes, Key key) {
        IndexEntry newest = null;
        for (KeyIndex index : indexes) {
            Slot slot = index.find(key);
            if (slot != null
                    && (newest == null || index.version(slot).isNewerThan(newest.version()))) {
                newest = index.entry(slot);
            }
        }
        return pageEntryOf(Objects.requireNonNull(newest));
    }

    private static Reply.PageEntry pageEntryOf(IndexEntry entry) {
        // 0, because a delete takes effect at once, even if its timestamp is in the future.
        return entry.entry(entry.tombstone() ? 0 : entry.deadSinceMillis());
    }
}
