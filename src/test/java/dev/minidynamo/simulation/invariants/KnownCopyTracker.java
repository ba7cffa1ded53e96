package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How many of a key's N replicas are known, from answered requests, to hold which version. */
final class KnownCopyTracker {

    private final SimCluster cluster;
    private final UnsyncedDataTracker unsynced;
    private final int n;

    /**
     * For each key and each number of copies: the versions with so many copies, and the time at
     * which this became known.
     */
    private final Map<Key, List<TreeMap<Version, Long>>> known = new TreeMap<>();

    KnownCopyTracker(SimCluster cluster, UnsyncedDataTracker unsynced) {
        this.cluster = cluster;
        this.unsynced = unsynced;
        this.n = PlanQueries.highestN(cluster.plan);
    }

    void follow(Key key) {
        List<TreeMap<Version, Long>> byCopies = new ArrayList<>();
        for (int copies = 0; copies <= n; copies++) {
            byCopies.add(new TreeMap<>());
        }
        known.put(key, byCopies);
    }

    /** Records that {@code copies} replicas hold this version, or a newer one. */
    void add(Key key, Version version, int copies) {
        known.get(key).get(copies).putIfAbsent(version, cluster.loop.nowNanos());
    }

    /**
     * Returns the highest version that every set of {@code replicas} replicas is sure to include;
     * null if there is none. This is the case if {@code replicas} plus the number of the version's
     * copies is greater than N.
     *
     * @param leastCopies versions with fewer copies are left out
     */
    Version metBy(int replicas, Key key, int leastCopies) {
        Version highest = null;
        int least = Math.max(leastCopies, n - replicas + 1);
        for (int copies = least; copies <= n; copies++) {
            highest = ClientHistoryChecker.higher(highest, highestLeft(key, copies, least));
        }
        return highest;
    }

    private Version highestLeft(Key key, int copies, int least) {
        for (var entry : known.get(key).get(copies).descendingMap().entrySet()) {
            Version version = entry.getKey();
            if (copies - unsynced.lostCopies(key, version, entry.getValue()) >= least) {
                return version;
            }
        }
        return null;
    }
}
