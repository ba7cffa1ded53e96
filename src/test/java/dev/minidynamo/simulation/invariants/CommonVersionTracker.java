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
 * What all owners of a key held at one time: its least version, and the newest delete among what
 * that covers. A change of the ring makes other owners, so each ring has its own account.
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

    /** The highest version of which all owners on a ring held this or a newer one, or null. */
    Version held(int ring, Key key) {
        return ring < held.size() ? held.get(ring).get(key) : null;
    }

    /** The same of any ring. */
    Version heldOnAnyRing(Key key) {
        return held.stream()
                .map(versions -> versions.get(key))
                .reduce(null, ClientHistoryChecker::higher);
    }

    /**
     * Returns what all first owners held before the ring ever changed, or null. A later write does
     * not count: if N grows, it can reach all of them and still miss a new owner.
     */
    Version heldBeforeFirstChange(Key key) {
        return heldBeforeFirstChange.get(key);
    }

    /** The newest delete of a key that all its owners on a ring held at one time, or null. */
    Version deleted(int ring, Key key) {
        return ring < deleted.size() ? deleted.get(ring).get(key) : null;
    }

    /** A node that does not own the key has given up its copy: each owner had to take it (P4). */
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

    /** A node has taken in something of the key, or synced it, or there is another ring. */
    void changed(Key key) {
        for (int ring = 0; ring < cluster.rings(); ring++) {
            changed(ring, key);
        }
        if (IntStream.range(0, cluster.rings())
                .allMatch(ring -> cluster.ring(ring).members().changes() == 0)) {
            heldBeforeFirstChange.put(key, held(0, key));
        }
    }

    /** A store reports a change when it finds damage, but not when it later drops the entry. */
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
