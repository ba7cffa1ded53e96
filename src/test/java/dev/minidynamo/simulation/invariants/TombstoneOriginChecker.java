package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where each tombstone comes from: a client's delete of that key, by the coordinator that stamped
 * it, or a node that was away for longer than the grace and deletes again what it held (I2, I9).
 *
 * <p>An acknowledged delete names its version. Of one that has no answer, or not enough
 * acknowledgements, there is at most one tombstone.
 */
final class TombstoneOriginChecker {

    private static final long AGE_SLACK_MILLIS = 1_500;

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final Map<Key, List<RecordedOperation>> asked = new TreeMap<>();
    private final Map<Key, TreeSet<Version>> seen = new TreeMap<>();
    private final Map<Key, TreeSet<Version>> deletedAgain = new TreeMap<>();

    TombstoneOriginChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
        for (Key key : cluster.keys) {
            asked.put(key, new ArrayList<>());
            seen.put(key, new TreeSet<>());
            deletedAgain.put(key, new TreeSet<>());
        }
    }

    /** A client asks for a delete. */
    void asked(RecordedOperation delete) {
        asked.get(delete.key).add(delete);
    }

    /** A store took a tombstone in, besides what it ever held before. */
    void took(SimNode node, Key key, Version tombstone) {
        if (seen.get(key).contains(tombstone)) {
            return;
        }
        if (tombstone.writer().equals(node.id)
                && deletesAgain(node, key, tombstone.timestamp() - 1)) {
            deletedAgain.get(key).add(tombstone);
        }
        saw(key, tombstone);
    }

    private boolean deletesAgain(SimNode node, Key key, long timestamp) {
        Version highest = monitor.highestEver(node, key);
        return highest != null
                && monitor.versions().versionsHeld(key).stream()
                        .filter(held ->
                                held.timestamp() == timestamp && held.compareTo(highest) <= 0)
                        .anyMatch(held ->
                                monitor.stamps().ageMillis(held) + AGE_SLACK_MILLIS
                                                >= SimNodeOptions.GRACE_MILLIS
                                        || PlanQueries.anyClockIsWrong(cluster.plan));
    }

    /** A tombstone was found in a store, or read. */
    void saw(Key key, Version tombstone) {
        if (seen.get(key).add(tombstone)) {
            check(key);
        }
    }

    /** The delete that left a tombstone; of several that may have, the one that began first. */
    RecordedOperation of(Key key, Version tombstone) {
        RecordedOperation first = null;
        for (RecordedOperation delete : asked.get(key)) {
            if (tombstone.equals(delete.version())) {
                return delete;
            }
            boolean possible =
                    delete.mayBeStored()
                            && SimClusterSpec.id(delete.request.node()).equals(tombstone.writer());
            first = first == null && possible ? delete : first;
        }
        return first;
    }

    /** No more tombstones of a key are in the world than were asked for. */
    void check(Key key) {
        for (SimNode node : cluster.nodes) {
            TreeSet<Version> unexplained = new TreeSet<>(seen.get(key));
            unexplained.removeIf(version -> !version.writer().equals(node.id));
            unexplained.removeAll(deletedAgain.get(key));
            int possible = 0;
            for (RecordedOperation delete : asked.get(key)) {
                if (delete.request.node() == node.index) {
                    possible += delete.mayBeStored() ? 1 : 0;
                    unexplained.removeIf(version -> version.equals(delete.version()));
                }
            }
            int most = possible;
            InvariantViolation.check(
                    unexplained.size() <= most,
                    "I2",
                    () ->
                            "tombstones of "
                                    + key
                                    + " that no client asked for: "
                                    + unexplained
                                    + "; "
                                    + most
                                    + " deletes may have had a version of "
                                    + node.id);
        }
    }
}
