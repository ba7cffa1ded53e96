package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.MerkleLeafEntry;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * I8: the same version of a key always has the same contents, in all stores and on the wire. Other
 * checkers therefore use this class to look up the contents of a version.
 *
 * <p>The only exception is the tombstone that clears a proposal, which has the proposal's version.
 */
final class VersionContentChecker {

    /** Contents that go with a version. */
    private record Contents(long hash, boolean tombstone, long deadSinceMillis) {}

    private final SimCluster cluster;
    private final Map<Key, TreeMap<Version, Contents>> contents = new TreeMap<>();
    private final Map<Key, TreeMap<Version, Cell>> cells = new TreeMap<>();

    VersionContentChecker(SimCluster cluster) {
        this.cluster = cluster;
    }

    void follow(Key key) {
        contents.put(key, new TreeMap<>());
        cells.put(key, new TreeMap<>());
    }

    /** Every tombstone that was seen of a key, in the order of their versions. */
    List<Version> tombstones(Key key) {
        return contents.get(key).entrySet().stream()
                .filter(e -> e.getValue().tombstone())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether this version of a key, or a newer one, has been dead for at least {@code millis}. */
    boolean isDeadSince(Key key, Version version, long millis) {
        long now = SimClock.START_MILLIS + cluster.loop.nowMillis();
        return contents.get(key).tailMap(version).values().stream()
                .anyMatch(c -> c.deadSinceMillis <= now - millis);
    }

    /**
     * Returns the versions of a key that have been dead for at least {@code millis}, the newest
     * first.
     */
    List<Version> deadSince(Key key, long millis) {
        long latest = SimClock.START_MILLIS + cluster.loop.nowMillis() - millis;
        return contents.get(key).descendingMap().entrySet().stream()
                .filter(entry -> entry.getValue().deadSinceMillis <= latest)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the cell that a message or an answer has shown for this version, or null. */
    Cell cell(Key key, Version version) {
        return cells.get(key).get(version);
    }

    /** Whether a store held this version, and it was a delete. */
    boolean isDelete(Key key, Version version) {
        Contents held = contents.get(key).get(version);
        return held != null && held.tombstone;
    }

    long deadSinceMillis(Key key, Version version) {
        return contents.get(key).get(version).deadSinceMillis;
    }

    /** Records and checks an entry that a store holds. */
    void held(SimNode node, Node running, IndexEntry meta) {
        Key key = meta.key();
        Version version = meta.version();
        long token = key.token();
        for (MerkleLeafEntry entry : running.store().queries().leaf((int) (token >>> 48))) {
            if (entry.token() == token) {
                Contents now = new Contents(entry.hash(), meta.tombstone(), meta.deadSinceMillis());
                Contents first = contents.get(key).putIfAbsent(version, now);
                InvariantViolation.check(
                        first == null
                                || first.equals(now)
                                || (isProposal(key) && first.tombstone != now.tombstone),
                        "I8",
                        () -> version + " of " + key + " differs at " + node.id);
                if (now.tombstone) {
                    contents.get(key).put(version, now);
                }
            }
        }
    }

    private static boolean isProposal(Key key) {
        return HiddenKey.roleOf(key) == HiddenKey.PROPOSAL;
    }

    /** Records and checks a cell that has appeared in a message or in an answer to a client. */
    void saw(Key key, Cell cell) {
        Cell first = cells.get(key).putIfAbsent(cell.version(), cell);
        InvariantViolation.check(
                first == null
                        || first.equals(cell)
                        || (isProposal(key) && first.hasValue() != cell.hasValue()),
                "I8",
                () -> "two cells of " + key + " have the version " + cell.version());
    }

    /**
     * Records the contents of a version that is being removed. They may not be recorded yet: if all
     * owners were full, only hints have held this version.
     */
    void removed(Key key, Version version) {
        Cell cell = cells.containsKey(key) ? cell(key, version) : null;
        if (cell != null) {
            contents.get(key)
                    .putIfAbsent(
                            version,
                            new Contents(
                                    CellRecord.of(key, cell).hash(),
                                    !cell.hasValue(),
                                    cell.deadSinceMillis()));
        }
    }
}
