package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.IndexBucket.Slot;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds one page of the keys that begin with a prefix and have a value. Works in steps that do not
 * block the event loop.
 */
final class KeyPrefixScan {

    /** Few, because each key of these leaves is compared with the prefix. */
    private static final int LEAVES_PER_STEP = 256;

    private final Scheduler scheduler;
    private final KeyIndex index;
    private final Request.Scan request;
    private final long nowMillis;
    private final TreeMap<Key, Reply.PageEntry> smallest = new TreeMap<>();

    KeyPrefixScan(Scheduler scheduler, KeyIndex index, Request.Scan request, long nowMillis) {
        this.scheduler = scheduler;
        this.index = index;
        this.request = request;
        this.nowMillis = nowMillis;
    }

    /** Scans all leaves from {@code from} on. The first call begins at leaf 0. */
    void run(int from, Consumer<Reply.Page> done) {
        int to = from + LEAVES_PER_STEP;
        for (int leaf = index.nextLeaf(from); leaf < to; leaf = index.nextLeaf(leaf + 1)) {
            index.slots(leaf).forEach(this::add);
        }
        if (to == KeyIndex.LEAVES) {
            boolean more = smallest.size() > request.limit();
            List<Reply.PageEntry> page = smallest.values().stream().limit(request.limit()).toList();
            done.accept(new Reply.Page(page, more));
        } else {
            scheduler.execute(() -> run(to, done));
        }
    }

    private void add(Slot slot) {
        if (!slot.keyStartsWith(request.prefix()) || slot.deadSinceMillis() <= nowMillis) {
            return;
        }
        Key key = slot.key();
        if (request.after() == null || key.compareTo(request.after()) > 0) {
            // 0, because a delete takes effect at once, even if its timestamp is in the future.
            long deadSinceMillis = slot.tombstone() ? 0 : slot.deadSinceMillis();
            smallest.put(key, index.entry(slot).entry(deadSinceMillis));
        }
        if (smallest.size() > request.limit() + 1) {
            smallest.pollLastEntry();
        }
    }
}
