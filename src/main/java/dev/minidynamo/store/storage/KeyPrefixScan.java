package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.IndexBucket.Slot;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Finds one page of the keys that begin with a prefix, and for which at least one of some logs has
 * a value. The entry of a key is the newest one in these logs, even if that is a delete. Works in
 * steps that do not block the event loop.
 *
 * <p>The index is not in key order, so each page goes through all entries. The scan collects some
 * more keys than it needs, sorts them, and keeps the first ones. From then on, one comparison with
 * the first key that was left out excludes most entries.
 */
final class KeyPrefixScan {

    /** About a millisecond of the event loop. */
    private static final int ENTRIES_PER_STEP = 32_768;

    /** Bounds the reply. A page of 1,000 keys always fits; one of more keys can end earlier. */
    static final int MAX_KEY_BYTES = 1 << 20;

    private final Scheduler scheduler;
    private final List<KeyIndex> indexes;
    private final Request.Scan request;
    private final long nowMillis;
    private final long entries;

    private long entriesSeen;
    private List<Reply.PageEntry> collected = new ArrayList<>();
    private int keyBytes;

    /** The smallest key for which the page had no room; null while all keys fit. */
    private @Nullable Key firstLeftOut;

    KeyPrefixScan(
            Scheduler scheduler, List<KeyIndex> indexes, Request.Scan request, long nowMillis) {
        this.scheduler = scheduler;
        this.indexes = indexes;
        this.request = request;
        this.nowMillis = nowMillis;
        this.entries = indexes.stream().mapToLong(index -> index.entries).sum();
    }

    /**
     * Scans all leaves from {@code from} on. The first call begins at leaf 0. A leaf is scanned in
     * all logs at once, so that a cell which moves from one log to another is not missed.
     */
    void run(int from, Consumer<Reply.Page> done) {
        int leaf = nextLeaf(from);
        for (int seen = 0; leaf < KeyIndex.LEAVES && seen < ENTRIES_PER_STEP; ) {
            for (int i = 0; i < indexes.size(); i++) {
                seen += scan(indexes.get(i).bucket(leaf));
            }
            leaf = nextLeaf(leaf + 1);
        }
        int next = leaf;
        if (next == KeyIndex.LEAVES) {
            cutTo(request.limit());
            done.accept(new Reply.Page(collected, firstLeftOut != null));
        } else {
            scheduler.execute(() -> run(next, done));
        }
    }

    private int nextLeaf(int from) {
        int next = KeyIndex.LEAVES;
        for (int i = 0; i < indexes.size(); i++) {
            next = Math.min(next, indexes.get(i).nextLeaf(from));
        }
        return next;
    }

    /** Collects the entries of a bucket that may be on the page; returns the bucket's size. */
    private int scan(IndexBucket bucket) {
        entriesSeen += bucket.count;
        for (int i = 0; i < bucket.count; i++) {
            Slot slot = new Slot(bucket, i);
            if (isInPage(slot) && !slot.tombstone() && slot.deadSinceMillis() > nowMillis) {
                collect(slot.key());
            }
        }
        return bucket.count;
    }

    /** Rules out almost every key of a large index, without copying it. */
    private boolean isInPage(Slot slot) {
        return (firstLeftOut == null || slot.compareKey(firstLeftOut) < 0)
                && (request.after() == null || slot.compareKey(request.after()) > 0)
                && slot.keyStartsWith(request.prefix());
    }

    private void collect(Key key) {
        collected.add(newestEntry(key));
        keyBytes += key.bytes().length;
        int needed = neededSoFar();
        if (collected.size() > needed + needed / 2 || keyBytes > 2 * MAX_KEY_BYTES) {
            cutTo(needed);
        }
    }

    /**
     * Returns how many of the keys so far may be on the page. The entries come in the order of
     * their hashes, so a tenth of them has about a tenth of the page. The margin is eight standard
     * deviations; beyond it, the page would only end early.
     */
    private int neededSoFar() {
        long expected = request.limit() * entriesSeen / Math.max(1, entries);
        return (int) Math.min(request.limit(), expected + expected / 5 + 100);
    }

    private Reply.PageEntry newestEntry(Key key) {
        IndexEntry newest = null;
        for (KeyIndex index : indexes) {
            Slot slot = index.find(key);
            if (slot != null
                    && (newest == null || index.version(slot).isNewerThan(newest.version()))) {
                newest = index.entry(slot);
            }
        }
        // 0, because a delete takes effect at once, even if its timestamp is in the future.
        return Objects.requireNonNull(newest)
                .entry(newest.tombstone() ? 0 : newest.deadSinceMillis());
    }

    /** Keeps the smallest keys that fit into a page, each of them once. */
    private void cutTo(int limit) {
        collected.sort((one, other) -> one.key().compareTo(other.key()));
        List<Reply.PageEntry> page = new ArrayList<>();
        keyBytes = 0;
        for (Reply.PageEntry entry : collected) {
            Key key = entry.key();
            if (!page.isEmpty() && page.getLast().key().equals(key)) {
                continue;
            }
            if (page.size() >= limit || keyBytes + key.bytes().length > MAX_KEY_BYTES) {
                firstLeftOut = key;
                break;
            }
            page.add(entry);
            keyBytes += key.bytes().length;
        }
        collected = page;
    }
}
