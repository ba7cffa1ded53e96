package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * I14: no node erases a value. The last acknowledged write of each key, or a newer one, can be read
 * from the folders of the nodes and from those that the operator has moved away, unless it is
 * deleted or has expired.
 *
 * <p>This is checked before each disk is destroyed, and at the end. A write is excused only if the
 * other folders lack it at the moment at which a disk is destroyed. So the rule holds however many
 * disks are lost, and whatever the nodes believe. Plans whose disks are damaged, or may lose
 * acknowledged writes with the power, are left to I1.
 */
public final class ErasedValueChecker {

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final VersionContentChecker versions;
    private final Map<Key, Version> owed = new TreeMap<>();
    private final List<SimDisk> movedAway = new ArrayList<>();
    private long destroyedNanos = -1;

    ErasedValueChecker(
            SimCluster cluster, InvariantMonitor monitor, VersionContentChecker versions) {
        this.cluster = cluster;
        this.monitor = monitor;
        this.versions = versions;
    }

    private boolean applies() {
        return cluster.spec.sync() instanceof SyncMode.Always
                && Stream.of(
                                FaultKind.BIT_FLIP,
                                FaultKind.UNREADABLE_SECTOR,
                                FaultKind.LOST_FILE,
                                FaultKind.MISPLACED_BLOCK,
                                FaultKind.MISDIRECTED_WRITE,
                                FaultKind.READ_ERROR)
                        .noneMatch(kind -> PlanQueries.has(monitor.plan(), kind));
    }

    void acknowledged(RecordedOperation write) {
        if (!applies()) {
            return;
        }
        Version version = write.version();
        if (write.invokedNanos > destroyedNanos || has(readWithout(null), write.key, version)) {
            owed.merge(write.key, version, ClientHistoryChecker::higher);
        }
    }

    /**
     * Records the folder of a node that is about to get a new folder. The operator keeps the old
     * folder, so its values are not erased.
     */
    public void movedAway(SimNode node) {
        movedAway.add(FolderContents.copyOf(node.disk()));
    }

    /** The disk of a node is about to be destroyed. */
    void destroyed(SimNode node) {
        if (applies()) {
            check();
            Map<Key, Cell> left = readWithout(node);
            owed.entrySet().removeIf(write -> !has(left, write.getKey(), write.getValue()));
            destroyedNanos = cluster.loop.nowNanos();
        }
    }

    void check() {
        if (owed.isEmpty() || !applies()) {
            return;
        }
        Map<Key, Cell> found = readWithout(null);
        owed.forEach((key, version) ->
                InvariantViolation.check(
                        has(found, key, version) || versions.isDeadSince(key, version, 0),
                        "I14",
                        () -> "no folder has the acknowledged " + version + " of " + key));
    }

    private static boolean has(Map<Key, Cell> found, Key key, Version version) {
        return found.containsKey(key) && !version.isNewerThan(found.get(key).version());
    }

    private Map<Key, Cell> readWithout(SimNode lost) {
        List<SimDisk> disks = new ArrayList<>(movedAway);
        cluster.nodes.stream().filter(node -> node != lost).map(SimNode::disk).forEach(disks::add);
        return monitor.readFolders(disks);
    }
}
