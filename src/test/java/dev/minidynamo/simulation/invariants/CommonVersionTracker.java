package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Tracks for each key the newest version that all its owners have had at the same time, and the
 * newest delete up to that version. An owner with a newer version counts as having the older one.
 * Each ring is tracked separately, because it has different owners.
 */
final class CommonVersionTracker {

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final List<Map<Key, Version>> held = new ArrayList<>();
    private final List<Map<Key, Version>> deleted = new ArrayList<>();
    private final Map<Key, Version> heldBeforeFirstChange = new TreeMap<>();

    CommonVersionTracker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
    }

    /**
     * Returns the highest version such that all owners on a ring held it or a newer one; null if
     * there is none.
     */
    Version held(int ring, Key key) {
        return ring < held.size() ? held.get(ring).get(key) : null;
    }

    /** Returns the highest result of {@link #held} among all rings, or null. */
    Version heldOnAnyRing(Key key) {
        return held.stream()
                .map(versions -> versions.get(key))
                .reduce(null, ClientHistoryChecker::higher);
    }

    /**
     * Returns the highest version that all owners on the first ring held before the ring ever
     * changed, or null. A later write does not count: if N grows, such a write can reach all of the
     * first owners and still miss a new owner.
     */
    Version heldBeforeFirstChange(Key key) {
        return heldBeforeFirstChange.get(key);
    }

    /** The newest delete of a key that all its owners on a ring held at one time, or null. */
    Version deleted(int ring, Key key) {
        return ring < deleted.size() ? deleted.get(ring).get(key) : null;
    }

    /**
     * Forgets the versions on a ring that has no other member. An empty node founds such a ring if
     * its file lists only itself, and these versions were on no other disk.
     */
    void destroyed(SimNode node) {
        for (int ring = 0; ring < held.size(); ring++) {
            if (cluster.ring(ring).members().config().ids().equals(List.of(node.id))) {
                held.get(ring).clear();
            }
        }
    }

    /**
     * P4: called when a node that does not own the key has dropped its copy. Checks that all owners
     * on some ring had stored this version or a newer one.
     */
    void givenUp(SimNode node, Key key, Version version) {
        InvariantViolation.check(
                IntStream.range(0, cluster.rings())
                        .anyMatch(ring ->
                                cluster.owners(ring, key).stream()
                                        .allMatch(owner -> hasTaken(owner, key, version))),
                "P4",
                () -> node.id + " gave up " + version + " of " + key + " before its owners had it");
    }

    private boolean hasTaken(SimNode owner, Key key, Version version) {
        Version highest = monitor.highestEver(owner, key);
        return highest != null && !version.isNewerThan(highest);
    }

    /**
     * Updates the versions of a key. Called when a node has stored or synced a version of the key,
     * and when there is a new ring.
     */
    void changed(Key key) {
        for (int ring = 0; ring < cluster.rings(); ring++) {
            changed(ring, key);
        }
        if (IntStream.range(0, cluster.rings())
                .allMatch(ring -> cluster.ring(ring).members().changes() == 0)) {
            heldBeforeFirstChange.put(key, held(0, key));
        }
    }

    /**
     * Whether an owner may have dropped a damaged copy of the key. The store has to be asked,
     * because it reports a change when it finds damage, but not when it later drops the entry.
     */
    private static boolean hasDroppedDamagedCopy(SimNode owner, Key key) {
        return owner.opened() != null
                && owner.opened().store().damage().mayHaveUnindexedRecord(key);
    }

    private void changed(int ring, Key key) {
        Version least = null;
        for (SimNode owner : cluster.owners(ring, key)) {
            Version version = monitor.syncedBy(owner, key);
            if (version == null || hasDroppedDamagedCopy(owner, key)) {
                return;
            }
            least = least == null || least.isNewerThan(version) ? version : least;
        }
        while (held.size() <= ring) {
            held.add(new TreeMap<>());
            deleted.add(new TreeMap<>());
        }
        held.get(ring).merge(key, least, ClientHistoryChecker::higher);
        for (Version delete : monitor.versions().tombstones(key)) {
            if (!delete.isNewerThan(least)) {
                deleted.get(ring).merge(key, delete, ClientHistoryChecker::higher);
            }
        }
    }
}
