package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.index.KeyFolderPage.Row;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Answers a {@link KeyFolderQuery} in one pass over the index, in steps that do not block the event
 * loop. It keeps only the first rows that it has seen so far. A row that has lost its place never
 * gets one again, so the counts of the remaining rows are complete.
 */
final class KeyFolderScan {

    /** About a millisecond of the event loop. */
    private static final int KEY_BYTES_PER_STEP = 128 << 10;

    private final Scheduler scheduler;
    private final KeyIndex index;
    private final Ring ring;
    private final KeyFolderQuery query;
    private final Threshold alive;
    private final Threshold recent;

    private final byte[] prefix;
    private final Predicate<String> matcher;
    private final Map<String, Row> rows = new HashMap<>();

    /** The names of the rows in their order, which is needed only for a new one. */
    private final NavigableSet<String> names;

    private final Map<String, Tally> total = new HashMap<>();

    /** The owners of the current leaf, and their sorted names. The next leaf often has the same. */
    private List<NodeId> owners = List.of();

    private String ownerNames = "";

    KeyFolderScan(
            Scheduler scheduler,
            KeyIndex index,
            Ring ring,
            KeyFolderQuery query,
            long nowMillis,
            long sinceMillis) {
        this.scheduler = scheduler;
        this.index = index;
        this.ring = new Ring(ring);
        this.query = query;
        this.alive = new Threshold(nowMillis + 1);
        this.recent = new Threshold(sinceMillis);
        this.prefix = query.prefix().getBytes(StandardCharsets.ISO_8859_1);
        this.matcher = query.matcher();
        this.names = new TreeSet<>(query::compare);
    }

    /** Whether this finished scan has the answer to a request, if the index has not changed. */
    boolean alsoAnswers(
            Ring otherRing, KeyFolderQuery otherQuery, long nowMillis, long sinceMillis) {
        return otherRing.members().equals(ring.members())
                && otherQuery.equals(query)
                && alive.dividesLike(nowMillis + 1)
                && recent.dividesLike(sinceMillis);
    }

    void run(Consumer<KeyFolderPage> done) {
        step(0, done);
    }

    private void step(int from, Consumer<KeyFolderPage> done) {
        int leaf = index.nextLeaf(from);
        for (int work = 0; leaf < KeyIndex.LEAVES && work < KEY_BYTES_PER_STEP; ) {
            work += scan(index.bucket(leaf));
            leaf = index.nextLeaf(leaf + 1);
        }
        int next = leaf;
        if (next == KeyIndex.LEAVES) {
            done.accept(new KeyFolderPage(names.stream().map(rows::get).toList(), total));
        } else {
            scheduler.execute(() -> step(next, done));
        }
    }

    /** Returns the work, as the bytes of the keys that were looked at. */
    private int scan(IndexBucket bucket) {
        int work = bucket.count * 4;
        for (int i = 0; i < bucket.count; i++) {
            Slot slot = new Slot(bucket, i);
            if (slot.keyStartsWith(prefix) && !slot.hidden() && hasValue(slot)) {
                String key = slot.keyText();
                work += key.length();
                if (matcher.test(key)) {
                    count(slot, rowFor(key, slot));
                }
            }
        }
        return work;
    }

    private boolean hasValue(Slot slot) {
        return !slot.tombstone() && !slot.damaged() && alive.isReachedBy(slot.deadSinceMillis());
    }

    /** Returns the row of a key, which is added if it is new, or null if it is not on the page. */
    private @Nullable Row rowFor(String key, Slot slot) {
        String name = query.rowOf(key);
        Row row = rows.get(name);
        if (row == null && isOnPage(name)) {
            long expiry = slot.expires() ? slot.deadSinceMillis() : Cell.NEVER;
            row = new Row(name, key, expiry, new HashMap<>());
            rows.put(name, row);
            names.add(name);
            if (names.size() > query.limit()) {
                rows.remove(names.removeLast());
            }
        }
        return row;
    }

    private boolean isOnPage(String name) {
        return (names.size() < query.limit() || query.compare(name, names.last()) < 0)
                && (query.after().isEmpty() || query.compare(name, query.after()) > 0);
    }

    private void count(Slot slot, @Nullable Row row) {
        List<NodeId> ofKey = ring.owners(Ring.partitionOf(slot.token()));
        if (!ofKey.equals(owners)) {
            owners = ofKey;
            ownerNames =
                    ofKey.stream().map(NodeId::value).sorted().collect(Collectors.joining(" "));
        }
        Tally one =
                new Tally(
                        1,
                        slot.valueBytes(),
                        slot.token(),
                        slot.wallMillis(),
                        slot.hash(),
                        recent.isReachedBy(slot.wallMillis()) ? 1 : 0);
        total.merge(ownerNames, one, Tally::plus);
        if (row != null) {
            row.byOwners().merge(ownerNames, one, Tally::plus);
        }
    }

    /** Divides times into earlier and later ones, and remembers the nearest on each side. */
    private static final class Threshold {

        private final long millis;
        private long latestBefore = Long.MIN_VALUE;
        private long earliestFrom = Long.MAX_VALUE;

        Threshold(long millis) {
            this.millis = millis;
        }

        boolean isReachedBy(long time) {
            if (time < millis) {
                latestBefore = Math.max(latestBefore, time);
                return false;
            }
            earliestFrom = Math.min(earliestFrom, time);
            return true;
        }

        /** Whether another threshold would have divided the times so far in the same way. */
        boolean dividesLike(long otherMillis) {
            return latestBefore < otherMillis && otherMillis <= earliestFrom;
        }
    }
}
