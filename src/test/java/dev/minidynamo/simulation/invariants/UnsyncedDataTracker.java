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
 * What each node holds and may lose with the power, where nodes have {@code sync=interval(T)} (P1);
 * nothing where they have {@code sync=always}.
 *
 * <p>What a node has taken must be durable (I12) as soon as the node has run for T since, and the
 * worker of its logs has done all that it had to do by then: a log syncs when its timer fires,
 * which was in between. A start syncs all that it finds.
 *
 * <p>A write counts as lost on a node whose power failed before, if the node had the write when it
 * was acknowledged. What a node takes later, from a hint or a repair, replaces a copy that may have
 * been synced long ago, so its loss excuses nothing.
 */
final class UnsyncedDataTracker {

    private static final int STORE = -1;

    /** Within which a node syncs again after its disk was full. */
    private static final long AGAIN_MILLIS = 2_000;

    /** A place for a cell: the store of a node, or its hints for a target. */
    private record Place(int node, int target, Key key) {}

    /**
     * What is in a place: what is synced, and what was taken since, at which times; and what a
     * power loss seems to have left of that, until the next start.
     */
    private static final class Contents {
        private Version synced;
        private Version left;
        private TreeMap<Version, Long> taken = new TreeMap<>();
    }

    /** A power loss of a node, as a key met it. */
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

    /** When a node lost its power last, and with it perhaps what it had acknowledged. */
    long lastLossNanos() {
        return lastLossNanos;
    }

    /** On how many nodes a version was lost that so many nodes were known to hold at that time. */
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

    /** The same of its hints for a target. */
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

    /** What the node held is none of its promises any more. */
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
     * Checks later whether a version is synced. A disk that says only at the sync that it is full
     * has until there is room.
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

    /** The leader has the confirmation of all owners, itself among them. */
    void asked(SimNode from, Request request) {
        if (request instanceof Request.ReapTombstones(List<Request.KeyVersion> tombstones)) {
            tombstones.forEach(tombstone -> reliedUpon(from, tombstone));
        }
    }

    /** Whoever hands over a copy drops its own, and whoever has a delete confirmed drops that. */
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
     * Another node drops what this store holds, or lets it be dropped: it had to be synced first.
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

    /** A node has started: what it found is synced, as soon as its disk allows. */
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

    /** A node has nothing left but what it had synced. */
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
