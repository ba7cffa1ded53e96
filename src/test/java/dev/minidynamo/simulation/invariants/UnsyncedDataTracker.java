package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks which versions each node has stored but could still lose in a power loss. This applies
 * only with {@code sync=interval(T)} (P1); with {@code sync=always} there are none.
 *
 * <p>A stored version must be durable (I12) once the node has run for another T, and the worker of
 * its logs has finished all jobs that it had by then. The log's timer has fired within that time,
 * and has started a sync. A starting node syncs everything that it finds.
 *
 * <p>If the power fails before that, the write counts as lost on this node, provided that the node
 * had the write when it was acknowledged. A version that the node gets later, from a hint or a
 * repair, replaces a copy that may have been synced long ago. Its loss therefore does not excuse a
 * lost write.
 */
final class UnsyncedDataTracker {

    private static final int STORE = -1;

    /** The time within which a node syncs again after its disk was full. */
    private static final long AGAIN_MILLIS = 2_000;

    /** A place for a cell: the store of a node, or its hints for a target. */
    private record Place(int node, int target, Key key) {}

    /**
     * The versions in a place. {@code synced} must be durable. {@code taken} has the versions that
     * were stored since, with their times. {@code left} is the newest of these that seems to have
     * survived a power loss; it is kept until the next start.
     */
    private static final class Contents {
        private Version synced;
        private Version left;
        private TreeMap<Version, Long> taken = new TreeMap<>();
    }

    /** A node's synced and unsynced versions of one key at the moment of a power loss. */
    private record Loss(int node, Key key, Version synced, List<TreeMap<Version, Long>> taken) {

        boolean took(Version version, long byNanos) {
            return (synced == null || version.isNewerThan(synced))
                    && taken.stream()
                            .map(versions -> versions.ceilingEntry(version))
                            .anyMatch(first -> first != null && first.getValue() <= byNanos);
        }
    }

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final DurabilityChecker durability;
    private final long intervalMillis;
    private final Map<Place, Contents> places = new LinkedHashMap<>();
    private final List<Loss> losses = new ArrayList<>();
    private final BitSet withoutPower = new BitSet();
    private long lastLossNanos = -1;

    UnsyncedDataTracker(
            SimCluster cluster, InvariantMonitor monitor, DurabilityChecker durability) {
        this.cluster = cluster;
        this.monitor = monitor;
        this.durability = durability;
        this.intervalMillis =
                cluster.spec.sync() instanceof SyncMode.Interval(long millis) ? millis : 0;
    }

    /** Whether nodes acknowledge what is not synced yet. */
    boolean possible() {
        return intervalMillis > 0;
    }

    /** Returns the time of the last power loss of any node, or -1 if there was none. */
    long lastLossNanos() {
        return lastLossNanos;
    }

    /**
     * Returns the number of nodes that had this version at {@code knownNanos}, and then lost power
     * before they had to sync it.
     */
    int lostCopies(Key key, Version version, long knownNanos) {
        return losses.isEmpty()
                ? 0
                : (int)
                        losses.stream()
                                .filter(loss -> loss.key.equals(key))
                                .filter(loss -> loss.took(version, knownNanos))
                                .map(Loss::node)
                                .distinct()
                                .count();
    }

    /** The highest version of a key that a node's store must have after a power loss, or null. */
    Version synced(SimNode node, Key key) {
        return synced(new Place(node.index, STORE, key));
    }

    /**
     * Returns the highest version that a node's hint for a target must have after a power loss, or
     * null.
     */
    Version synced(SimNode node, int target, Key key) {
        return synced(new Place(node.index, target, key));
    }

    /** What is left in the store of a node that lost its power, or null. */
    Version left(SimNode node, Key key) {
        return left(new Place(node.index, STORE, key));
    }

    /** What is left of a hint that the node had when it ran last, or null. */
    Version left(SimNode node, Key key, Reply.HeldHint hint) {
        return withoutPower.get(node.index)
                ? left(new Place(node.index, SimClusterSpec.index(hint.target()), key))
                : hint.version();
    }

    private Version left(Place place) {
        Contents contents = places.get(place);
        return contents == null
                ? null
                : ClientHistoryChecker.higher(contents.synced, contents.left);
    }

    private Version synced(Place place) {
        Contents contents = places.get(place);
        return contents == null ? null : contents.synced;
    }

    // ---- what happens

    /** A store shows this version. */
    void shows(SimNode node, Key key, Version version) {
        takes(node, new Place(node.index, STORE, key), version);
    }

    /** A store holds nothing of a key any more. */
    void dropped(SimNode node, Key key) {
        places.remove(new Place(node.index, STORE, key));
    }

    /**
     * Forgets the versions of a node whose data is gone, so that they no longer have to be synced.
     */
    void destroyed(SimNode node) {
        places.keySet().removeIf(place -> place.node == node.index);
        losses.removeIf(loss -> loss.node == node.index);
    }

    void afterEvent() {
        if (possible()) {
            for (SimNode node : cluster.nodes) {
                if (node.opened() != null) {
                    takesHints(node, node.opened());
                }
            }
        }
    }

    private void takesHints(SimNode node, Node running) {
        for (Key key : cluster.keys) {
            BitSet ended = new BitSet();
            ended.set(0, cluster.nodes.size());
            for (Reply.HeldHint hint : running.hints().heldFor(key)) {
                int target = SimClusterSpec.index(hint.target());
                ended.clear(target);
                takes(node, new Place(node.index, target, key), hint.version());
            }
            ended.stream().forEach(target -> places.remove(new Place(node.index, target, key)));
        }
    }

    private void takes(SimNode node, Place place, Version version) {
        Contents contents = places.computeIfAbsent(place, p -> new Contents());
        boolean known =
                contents.taken.containsKey(version)
                        || (contents.synced != null && !version.isNewerThan(contents.synced));
        if (!known) {
            long now = cluster.loop.nowNanos();
            contents.taken.put(version, now);
            awaitSync(node, place, contents, version, false);
        }
    }

    /**
     * Checks later whether a version is synced. If the disk reports only at the sync that it is
     * full, the check is postponed until there is space again.
     */
    private void awaitSync(
            SimNode node, Place place, Contents contents, Version version, boolean wasFull) {
        Long taken = contents.taken.get(version);
        long refusedBefore = node.disk().refusedSyncs();
        SimNodeTools.afterJobsOf(
                node,
                wasFull ? AGAIN_MILLIS : intervalMillis,
                () -> {
                    dropEndedHints(node, node.opened());
                    if (places.get(place) != contents
                            || !taken.equals(contents.taken.get(version))) {
                        return;
                    }
                    boolean refusedMeanwhile = node.disk().refusedSyncs() > refusedBefore;
                    checkSync(node, place, contents, version, wasFull || refusedMeanwhile);
                });
    }

    private void checkSync(
            SimNode node, Place place, Contents contents, Version version, boolean wasFull) {
        boolean full = node.disk().mayRefuseSyncs();
        if ((full || wasFull) && !isDurable(node, place, contents, version)) {
            awaitSync(node, place, contents, version, full);
        } else {
            isSynced(node, place, contents, version);
        }
    }

    /**
     * Checks a request to remove tombstones. Its sender is one of the owners that have confirmed
     * them, so it must have synced them too.
     */
    void asked(SimNode from, Request request) {
        if (request instanceof Request.ReapTombstones(List<Request.KeyVersion> tombstones)) {
            tombstones.forEach(tombstone -> reliedUpon(from, tombstone));
        }
    }

    /**
     * Checks that a node has synced a version when it acknowledges a hint or a repair, or confirms
     * a tombstone. The asking node may drop its own copy because of this reply.
     */
    void answered(SimNode node, Request request, Reply reply) {
        if (request instanceof Request.Write write
                && (write.cause() == Cause.HINT || write.cause() == Cause.ANTI_ENTROPY)) {
            if (reply instanceof Reply.Written) {
                reliedUpon(node, write.key(), write.cell().version());
            } else if (reply instanceof Reply.Superseded(Version current)) {
                reliedUpon(node, write.key(), current);
            }
        }
        if (request instanceof Request.ConfirmTombstones(List<Request.KeyVersion> tombstones)
                && reply instanceof Reply.Confirmed(List<Boolean> confirmed)) {
            for (int i = 0; i < tombstones.size(); i++) {
                if (confirmed.get(i)) {
                    reliedUpon(node, tombstones.get(i));
                }
            }
        }
    }

    private void reliedUpon(SimNode node, Request.KeyVersion tombstone) {
        reliedUpon(node, tombstone.key(), tombstone.version());
    }

    /**
     * Checks that a version is synced, because another node relies on this store when it drops its
     * own copy or orders a removal.
     */
    private void reliedUpon(SimNode node, Key key, Version version) {
        Place place = new Place(node.index, STORE, key);
        Contents contents = places.get(place);
        if (contents != null && contents.taken.containsKey(version)) {
            isSynced(node, place, contents, version);
        }
    }

    private void isSynced(SimNode node, Place place, Contents contents, Version version) {
        InvariantViolation.check(
                isDurable(node, place, contents, version),
                "I12",
                () -> node.id + " has not synced " + version + " in time: " + place);
        contents.taken.headMap(version, true).clear();
        contents.synced = version;
        if (place.target == STORE) {
            monitor.heldByAll().changed(place.key);
        }
    }

    private boolean isDurable(SimNode node, Place place, Contents contents, Version version) {
        boolean damagedHint = place.target != STORE && monitor.isLost(node);
        return damagedHint
                || contents.taken.tailMap(version).keySet().stream()
                        .anyMatch(v -> durability.isDurable(node, v, place.target != STORE));
    }

    /**
     * Called when a node has started. Checks that it syncs the versions that it has found, as soon
     * as its disk allows.
     */
    void opened(SimNode node, Node running) {
        if (!possible()) {
            return;
        }
        withoutPower.clear(node.index);
        takesHints(node, running);
        dropEndedHints(node, running);
        for (Map.Entry<Place, Contents> entry : List.copyOf(places.entrySet())) {
            Contents contents = entry.getValue();
            if (entry.getKey().node == node.index) {
                contents.left = null;
            }
            if (entry.getKey().node == node.index && !contents.taken.isEmpty()) {
                Version found = contents.taken.lastKey();
                checkSync(node, entry.getKey(), contents, found, false);
            }
        }
    }

    private void dropEndedHints(SimNode node, Node running) {
        places.keySet()
                .removeIf(place ->
                        place.node == node.index
                                && place.target != STORE
                                && running.hints().heldFor(place.key).stream()
                                        .noneMatch(hint ->
                                                SimClusterSpec.index(hint.target())
                                                        == place.target));
    }

    /** Records a power loss, and which unsynced versions have survived it. */
    void powerLost(SimNode node) {
        withoutPower.set(node.index);
        lastLossNanos = cluster.loop.nowNanos();
        if (node.last() != null) {
            dropEndedHints(node, node.last());
        }
        for (Key key : cluster.keys) {
            Version synced = null;
            List<TreeMap<Version, Long>> taken = new ArrayList<>();
            for (Map.Entry<Place, Contents> entry : places.entrySet()) {
                if (entry.getKey().node == node.index && entry.getKey().key.equals(key)) {
                    synced = ClientHistoryChecker.higher(synced, entry.getValue().synced);
                    taken.add(entry.getValue().taken);
                    losePower(node, entry.getKey(), entry.getValue());
                }
            }
            losses.add(new Loss(node.index, key, synced, taken));
        }
    }

    private void losePower(SimNode node, Place place, Contents contents) {
        contents.left =
                contents.taken.descendingKeySet().stream()
                        .filter(version ->
                                durability.isDurable(node, version, place.target != STORE))
                        .findFirst()
                        .orElse(null);
        contents.taken = new TreeMap<>();
    }
}
