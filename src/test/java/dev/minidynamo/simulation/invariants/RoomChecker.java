package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.List;

/**
 * P9: deleted and expired keys give their space back. Plans with unequal nodes end with a quiet
 * time in which all members are up, but keep their limits. After it, only live keys may fill a
 * node: it holds no dead entry, as a copy or as a hint, and a full disk has been compacted.
 */
public final class RoomChecker {

    /**
     * The number of dead bytes that a full disk may keep, which is half a segment. Freeing less is
     * not worth the copying of a compaction.
     */
    private static final long MAX_GARBAGE_BYTES = 4 << 10;

    /**
     * The time within which a dead entry must be removed. It is long enough for the entry to reach
     * the minimum age, and for several passes of the reaper. The last client has ended before this
     * time begins.
     */
    private static final long REMOVAL_MILLIS = 30_000;

    private RoomChecker() {}

    /** Called before the faults are healed. */
    public static void check(SimCluster cluster) {
        if (cluster.spec.sizes() != SimClusterSpec.Sizes.UNEQUAL) {
            return;
        }
        for (SimNode node : cluster.members()) {
            InvariantViolation.check(node.node() != null, "P9", () -> node.id + " does not run");
        }
        for (SimNode node : cluster.members()) {
            checkNoDeadEntry(cluster, node);
            checkCompacted(node);
        }
    }

    private static void checkNoDeadEntry(SimCluster cluster, SimNode node) {
        Node running = node.node();
        long now = SimClock.START_MILLIS + cluster.loop.nowMillis();
        List<IndexedCellLog> logs = new ArrayList<>(running.hints().logs().values());
        logs.add(running.store().cells());
        for (IndexedCellLog log : logs) {
            for (Key key : cluster.keys) {
                IndexEntry entry = log.entry(key);
                InvariantViolation.check(
                        entry == null
                                || entry.deadSinceMillis() > now
                                || keepsSweeperBusy(cluster, HiddenKey.clientKeyOf(key), now)
                                || (log != running.store().cells() && isAlive(cluster, key, now)),
                        "P9",
                        () -> node.id + " still holds " + entry + "; " + describe(cluster, key));
            }
        }
    }

    /**
     * Whether a member still has a live value of the key. The hint of a delete has to stay until
     * that value is gone, which can take long if the hint's target is full.
     */
    private static boolean isAlive(SimCluster cluster, Key key, long nowMillis) {
        return cluster.members().stream()
                .map(node -> node.node().store().entry(key))
                .anyMatch(copy -> copy != null && copy.deadSinceMillis() > nowMillis);
    }

    /**
     * Whether the hidden keys of a key were in use until recently. On full disks, the sweeper needs
     * many ballots to settle an abandoned proposal, or cannot settle it at all. The entries of such
     * a key need to be removed only after the faults are healed.
     */
    private static boolean keepsSweeperBusy(SimCluster cluster, Key key, long nowMillis) {
        return cluster.members().stream()
                .flatMap(node -> HiddenKey.allOf(key).stream().map(node.node().store()::entry))
                .anyMatch(hidden ->
                        hidden != null && hidden.deadSinceMillis() > nowMillis - REMOVAL_MILLIS);
    }

    private static List<String> describe(SimCluster cluster, Key key) {
        return cluster.members().stream()
                .map(node ->
                        "%s has %s and the hints %s, and reports %s"
                                .formatted(
                                        node.id,
                                        node.node().store().entry(key),
                                        node.node().hints().heldFor(key),
                                        node.node().status().problems()))
                .toList();
    }

    private static void checkCompacted(SimNode node) {
        StoreStatus store = node.node().store().status();
        InvariantViolation.check(
                !store.log().spaceShort() || store.deadBytes() <= MAX_GARBAGE_BYTES,
                "P9",
                () ->
                        node.id
                                + " does not compact its full disk: "
                                + node.disk().paths().stream()
                                        .map(path ->
                                                path + " " + node.disk().file(path).bytes().length)
                                        .toList()
                                + ", "
                                + store);
    }
}
