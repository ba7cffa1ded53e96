package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.IndexBucket.Slot;

import org.jspecify.annotations.Nullable;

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

    /** Bounds the reply. A page of 1,000 keys always fits; one of more keys can end earlier. */
    static final int MAX_KEY_BYTES = 1 << 20;

    private final Scheduler scheduler;
    private final KeyIndex index;
    private final Request.Scan request;
    private final long nowMillis;
    private final TreeMap<Key, Reply.PageEntry> smallest = new TreeMap<>();
    private int keyBytes;

    /** The smallest key for which the page had no room; null while all keys fit. */
    private @Nullable Key firstLeftOut;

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
            done.accept(new Reply.Page(List.copyOf(smallest.values()), firstLeftOut != null));
        } else {
            scheduler.execute(() -> run(to, done));
        }
    }

    private void add(Slot slot) {
        if (!isInPage(slot) || slot.deadSinceMillis() <= nowMillis) {
            return;
        }
        // 0, because a delete takes effect at once, even if its timestamp is in the future.
        long deadSinceMillis = slot.tombstone() ? 0 : slot.deadSinceMillis();
        Reply.PageEntry entry = index.entry(slot).entry(deadSinceMillis);
        smallest.put(entry.key(), entry);
        keyBytes += entry.key().bytes().length;
        while (smallest.size() > Math.max(0, request.limit()) || keyBytes > MAX_KEY_BYTES) {
            firstLeftOut = smallest.pollLastEntry().getKey();
            keyBytes -= firstLeftOut.bytes().length;
        }
    }

    /** Rules out almost every key of a large index, without copying it. */
    private boolean isInPage(Slot slot) {
        return (firstLeftOut == null || slot.compareKey(firstLeftOut) < 0)
                && (request.after() == null || slot.compareKey(request.after()) > 0)
                && slot.keyStartsWith(request.prefix());
    }
}
