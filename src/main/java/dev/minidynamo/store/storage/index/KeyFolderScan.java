package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.index.KeyFolderPage.Row;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Answers a {@link KeyFolderQuery} in one pass over the index, in steps that do not block the event
 * loop. It keeps only the first rows that it has seen so far. A row that has lost its place never
 * gets one again, so the counts of the remaining rows are complete.
 */
public final class KeyFolderScan {

    /** About a millisecond of the event loop. */
    private static final int KEY_BYTES_PER_STEP = 128 << 10;

    private final Scheduler scheduler;
    private final KeyIndex index;
    private final Ring ring;
    private final KeyFolderQuery query;
    private final long nowMillis;
    private final long sinceMillis;

    private final byte[] prefix;
    private final Predicate<String> matcher;
    private final Map<List<NodeId>, String> ownerNames = new HashMap<>();
    private final NavigableMap<String, Row> rows;
    private final Map<String, Tally> total = new TreeMap<>();

    /**
     * @param sinceMillis the time from which a write counts as {@link Tally#recent}
     */
    public KeyFolderScan(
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
        this.nowMillis = nowMillis;
        this.sinceMillis = sinceMillis;
        this.prefix = query.prefix().getBytes(StandardCharsets.ISO_8859_1);
        this.matcher = query.matcher();
        this.rows = new TreeMap<>(query::compare);
    }

    public void run(Consumer<KeyFolderPage> done) {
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
            done.accept(new KeyFolderPage(List.copyOf(rows.values()), total));
        } else {
            scheduler.execute(() -> step(next, done));
        }
    }

    /** Returns the work, as the bytes of the keys that were looked at. */
    private int scan(IndexBucket bucket) {
        int work = bucket.count * 4;
        String owners = null;
        for (int i = 0; i < bucket.count; i++) {
            Slot slot = new Slot(bucket, i);
            if (slot.keyStartsWith(prefix) && hasValue(slot)) {
                String key = slot.keyText();
                work += key.length();
                if (matcher.test(key)) {
                    owners = owners == null ? ownersOf(slot) : owners; // a leaf has one partition
                    count(key, slot, owners);
                }
            }
        }
        return work;
    }

    private boolean hasValue(Slot slot) {
        return !slot.tombstone() && !slot.damaged() && slot.deadSinceMillis() > nowMillis;
    }

    private String ownersOf(Slot slot) {
        return ownerNames.computeIfAbsent(
                ring.owners(Ring.partitionOf(slot.token())),
                ids -> ids.stream().map(NodeId::value).sorted().collect(Collectors.joining(" ")));
    }

    private void count(String key, Slot slot, String owners) {
        Tally one =
                new Tally(
                        1,
                        slot.valueBytes(),
                        slot.token(),
                        slot.wallMillis(),
                        slot.hash(),
                        slot.wallMillis() >= sinceMillis ? 1 : 0);
        total.merge(owners, one, Tally::plus);
        String name = query.rowOf(key);
        if ((rows.size() == query.limit() && query.compare(name, rows.lastKey()) > 0)
                || (!query.after().isEmpty() && query.compare(name, query.after()) <= 0)) {
            return;
        }
        Row row = rows.get(name);
        if (row == null) {
            row =
                    new Row(
                            name,
                            key,
                            slot.expires() ? slot.deadSinceMillis() : Cell.NEVER,
                            new HashMap<>());
            rows.put(name, row);
        }
        row.byOwners().merge(owners, one, Tally::plus);
        if (rows.size() > query.limit()) {
            rows.pollLastEntry();
        }
    }
}
