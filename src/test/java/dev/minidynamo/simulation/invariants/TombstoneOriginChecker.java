package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that each tombstone comes from a client's delete of that key, sent to the coordinator that
 * assigned the tombstone's version (I2, I9).
 *
 * <p>The answer to an acknowledged delete contains its version. A delete without an answer, or with
 * too few acknowledgements, can explain at most one tombstone.
 */
final class TombstoneOriginChecker {

    private final SimCluster cluster;

    private final Map<Key, List<RecordedOperation>> asked = new TreeMap<>();
    private final Map<Key, TreeSet<Version>> seen = new TreeMap<>();

    TombstoneOriginChecker(SimCluster cluster) {
        this.cluster = cluster;
    }

    void follow(Key key) {
        asked.put(key, new ArrayList<>());
        seen.put(key, new TreeSet<>());
    }

    /** A client asks for a delete. */
    void asked(RecordedOperation delete) {
        asked.get(delete.key).add(delete);
    }

    /** A tombstone was found in a store, or read. */
    void saw(Key key, Version tombstone) {
        if (seen.get(key).add(tombstone)) {
            check(key);
            checkDeadline(key, tombstone);
        }
    }

    /**
     * P2: checks that a tombstone is not later than the deadlines of all deletes that may have left
     * it.
     */
    private void checkDeadline(Key key, Version tombstone) {
        InvariantViolation.check(
                asked.get(key).stream()
                                .filter(delete ->
                                        SimClusterSpec.id(delete.request.node())
                                                .equals(tombstone.writer()))
                                .mapToLong(delete -> delete.attempt.deadlineMillis())
                                .max()
                                .orElse(Long.MAX_VALUE)
                        >= tombstone.wallMillis(),
                "P2",
                () -> "the tombstone " + tombstone + " of " + key + " is later than its deadline");
    }

    /** The delete that left a tombstone; of several that may have, the one that began first. */
    RecordedOperation of(Key key, Version tombstone) {
        return possibleOrigins(key, tombstone).stream().findFirst().orElse(null);
    }

    /** The deletes that may have left a tombstone, in the order in which they began. */
    List<RecordedOperation> possibleOrigins(Key key, Version tombstone) {
        List<RecordedOperation> possible = new ArrayList<>();
        for (RecordedOperation delete : asked.get(key)) {
            if (tombstone.equals(delete.version())) {
                return List.of(delete);
            }
            if (delete.mayBeStored()
                    && SimClusterSpec.id(delete.request.node()).equals(tombstone.writer())) {
                possible.add(delete);
            }
        }
        return possible;
    }

    /** Checks that a key has no more tombstones than the deletes of clients can explain. */
    void check(Key key) {
        for (SimNode node : cluster.nodes) {
            TreeSet<Version> unexplained = new TreeSet<>(seen.get(key));
            unexplained.removeIf(version -> !version.writer().equals(node.id));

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
