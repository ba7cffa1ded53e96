package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that no write is lost.
 *
 * <ul>
 *   <li>I1: at every moment, some node with an intact disk holds each acknowledged version or a
 *       newer one, as its own copy or as a hint. For a write that was acknowledged with its own w,
 *       this holds as long as fewer than w disks were destroyed.
 *   <li>I3: in the end, the owners hold every version that was acknowledged or read, or a newer
 *       one. A version that was read but never acknowledged is required only while an intact disk
 *       holds it. No store can bring back data that was only on destroyed disks, and P1 covers only
 *       acknowledged writes.
 *   <li>I1: if all folders are lost, the owners hold in the end what the restored backups held.
 *   <li>I4: if a hint is gone, its target has stored the write, or the loss was reported. If the
 *       target was removed from the ring, the holder of the hint may have stored the write itself.
 * </ul>
 *
 * <p>A node that is removed from the ring counts as a destroyed disk. A store loses nothing by
 * itself (I7), so I1 is checked again only when a dead entry is removed, a copy is dropped or a
 * disk is destroyed. While only hints hold a version, I1 is checked after every event.
 */
public final class LostWriteChecker {

    /** A hint by its holder, target and key. */
    private record Hinted(int holder, int target, Key key) {}

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final int n;
    private final KnownCopyTracker acknowledged;
    private final Map<Key, Version> gone = new TreeMap<>();
    private final BitSet restoring = new BitSet();
    private final Map<Key, Version> inBackups = new TreeMap<>();
    private final TreeSet<Key> onlyHinted = new TreeSet<>();
    private final Map<Hinted, Version> hints = new LinkedHashMap<>();

    LostWriteChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
        this.n = PlanQueries.highestN(cluster.plan);
        this.acknowledged = new KnownCopyTracker(cluster, monitor.unsynced());
    }

    void follow(Key key) {
        acknowledged.follow(key);
    }

    // ---- what happens

    /** Records that a write was acknowledged with this w. */
    void acknowledged(Key key, Version version, int w) {
        acknowledged.add(key, version, w);
        // The check after this event removes the key again if a store holds the write.
        onlyHinted.add(key);
        if (monitor.unsynced().lastLossNanos() >= 0) {
            // A power loss may have destroyed the copies before the acknowledgement arrived.
            surfaced(key, version);
        }
    }

    /**
     * Returns the highest acknowledged version whose w is greater than the number of destroyed
     * disks, or null.
     */
    private Version acknowledged(Key key) {
        return acknowledgedWithout(0, key);
    }

    /** Like {@link #acknowledged(Key)}, but as if {@code nodes} more disks had been destroyed. */
    Version acknowledgedWithout(int nodes, Key key) {
        return acknowledged.metBy(n - monitor.disksLost() - nodes, key, 0);
    }

    /**
     * Notes whether a version that a client has seen is no longer on any disk. Called when the
     * version is read or acknowledged, and again after each loss of a disk or of power.
     */
    void surfaced(Key key, Version version) {
        boolean possible = monitor.disksLost() > 0 || monitor.unsynced().lastLossNanos() >= 0;
        boolean lost =
                possible
                        && !isStored(cluster.nodes, key, version)
                        && !isHinted(cluster.nodes, key, version);
        if (lost && !version.equals(acknowledged(key))) {
            gone.merge(key, version, ClientHistoryChecker::higher);
        }
    }

    /**
     * Records that a node has ended after it has left the ring. It may have taken a write after it
     * had handed over its data. No member accepted that write, so it was not acknowledged, but the
     * node may have returned it to a read.
     */
    void left(SimNode node) {
        List<SimNode> others = cluster.nodes.stream().filter(other -> other != node).toList();
        for (Key key : cluster.keys) {
            Version version = monitor.history().surfaced(key);
            if (version != null
                    && !version.equals(acknowledged(key))
                    && !isStored(others, key, version)
                    && !isHinted(others, key, version)) {
                gone.merge(key, version, ClientHistoryChecker::higher);
            }
        }
    }

    void hintAcknowledged(SimNode holder, Request.Write write) {
        Hinted hint = new Hinted(holder.index, SimClusterSpec.index(write.hintFor()), write.key());
        hints.merge(hint, write.cell().version(), ClientHistoryChecker::higher);
    }

    void restored(SimNode node) {
        restoring.set(node.index, PlanQueries.lostFolders(monitor.plan()) == cluster.nodes.size());
    }

    void opened(SimNode node, Node running) {
        if (restoring.get(node.index)) {
            restoring.clear(node.index);
            cluster.keys.forEach(key ->
                    inBackups.compute(
                            key,
                            (_, known) ->
                                    ClientHistoryChecker.higher(
                                            known, running.store().version(key))));
        }
        running.hints().onLoss((target, key, loss) -> lost(node, target, key, loss));
        if (monitor.unsynced().possible()) {
            lookAtAll();
        }
    }

    private void lost(SimNode holder, NodeId target, Key key, HintManager.Loss loss) {
        int to = SimClusterSpec.index(target);
        cluster.trace.add(
                40,
                to,
                () -> holder.id + " lost a hint for " + target + " of " + key + ": " + loss);
        hints.keySet()
                .removeIf(hint ->
                        hint.holder == holder.index
                                && hint.target == to
                                && (key == null || hint.key.equals(key)));
    }

    /** Records that the disk of a node is gone. */
    void lost(SimNode node) {
        hints.keySet().removeIf(hint -> hint.holder == node.index);
        lookAtAll();
    }

    /**
     * Records a power loss, after which the node has only the hints and copies that it had synced.
     */
    void powerLost(SimNode node) {
        for (Hinted hint : List.copyOf(hints.keySet())) {
            if (hint.holder == node.index) {
                Version synced = monitor.unsynced().synced(node, hint.target, hint.key);
                hints.computeIfPresent(hint, (h, version) -> lower(version, synced));
            }
        }
        lookAtAll();
    }

    private static Version lower(Version version, Version bound) {
        return bound == null || version.isNewerThan(bound) ? bound : version;
    }

    private void lookAtAll() {
        for (Key key : cluster.keys) {
            lookAt(key);
            Version version = monitor.history().surfaced(key);
            if (version != null) {
                surfaced(key, version);
            }
        }
    }

    // ---- what must hold

    /**
     * I3: returns the lowest version that the owners may hold in the end; null if they need not
     * hold any.
     */
    Version owed(Key key) {
        if (monitor.isMisled()) {
            return null;
        }
        Version version = monitor.history().surfaced(key);
        Version lost = gone.get(key);
        boolean isGone = lost != null && lost.compareTo(version) >= 0;
        return ClientHistoryChecker.higher(
                isGone ? acknowledged(key) : version, inBackups.get(key));
    }

    /** I1: checks the keys whose acknowledged version is held only by hints. */
    void afterEvent() {
        if (!onlyHinted.isEmpty()) {
            List.copyOf(onlyHinted).forEach(this::lookAt);
        }
    }

    /**
     * I1: checks that some store or hint holds the acknowledged version of a key, or a newer one.
     */
    void lookAt(Key key) {
        Version version = acknowledged(key);
        if (version == null || isStored(cluster.nodes, key, version) || isForgotten(key, version)) {
            onlyHinted.remove(key);
            return;
        }
        onlyHinted.add(key);
        InvariantViolation.check(
                isHinted(cluster.nodes, key, version),
                "I1",
                () -> "nobody holds the acknowledged " + version + " of " + key);
    }

    private boolean isStored(List<SimNode> nodes, Key key, Version version) {
        for (SimNode node : nodes) {
            Version held =
                    ClientHistoryChecker.higher(
                            monitor.heldBy(node, key), monitor.unsynced().left(node, key));
            if (held != null && held.compareTo(version) >= 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether some node has a hint with this version or a newer one. For a node that is down, the
     * hints of its last process count, except those that a power loss has taken.
     */
    private boolean isHinted(List<SimNode> nodes, Key key, Version version) {
        for (SimNode node : nodes) {
            if (node.last() != null && !monitor.isLost(node)) {
                for (Reply.HeldHint hint : node.last().hints().heldFor(key)) {
                    Version left = monitor.unsynced().left(node, key, hint);
                    if (left != null && left.compareTo(version) >= 0) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private boolean isForgotten(Key key, Version version) {
        Version everywhere = monitor.heldByAll().heldOnAnyRing(key);
        return (monitor.anyDestroyed()
                        || monitor.isRemovedEarly(key, version)
                        || (everywhere != null && everywhere.compareTo(version) >= 0))
                && monitor.versions().isDeadSince(key, version, 0);
    }

    /** I4: every hint is still held, was taken by its target, or was reported as lost. */
    public void checkHints() {
        List<Hinted> settled = new ArrayList<>();
        hints.forEach((hint, version) -> {
            Node holder = cluster.nodes.get(hint.holder).node();
            if (holder == null || holds(holder, hint, version)) {
                return;
            }
            InvariantViolation.check(
                    hasTaken(hint.target, hint.key, version)
                            || (!onRing(hint) && hasTaken(hint.holder, hint.key, version)),
                    "I4",
                    () ->
                            SimClusterSpec.id(hint.holder)
                                    + " dropped its hint of "
                                    + version
                                    + " of "
                                    + hint.key
                                    + " for "
                                    + SimClusterSpec.id(hint.target)
                                    + ", which nobody has taken");
            settled.add(hint);
        });
        settled.forEach(hints::remove);
    }

    private boolean hasTaken(int node, Key key, Version version) {
        Version taken = monitor.highestEver(cluster.nodes.get(node), key);
        return taken != null && taken.compareTo(version) >= 0;
    }

    /**
     * Whether the target of a hint is on the holder's ring. If it is not, the holder has to store
     * the write itself.
     */
    private boolean onRing(Hinted hint) {
        SimNode holder = cluster.nodes.get(hint.holder);
        return cluster.isOn(holder.ring(), cluster.nodes.get(hint.target));
    }

    private static boolean holds(Node holder, Hinted hint, Version version) {
        for (Reply.HeldHint held : holder.hints().heldFor(hint.key)) {
            if (held.target().equals(SimClusterSpec.id(hint.target))
                    && held.version().compareTo(version) >= 0) {
                return true;
            }
        }
        return false;
    }
}
