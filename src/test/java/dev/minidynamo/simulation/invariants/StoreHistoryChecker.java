package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks which version each store holds for each key, and checks these rules whenever a store
 * changes:
 *
 * <ul>
 *   <li>I5: once all owners of a key hold a delete, no owner's store takes in anything older.
 *   <li>I7: the version that a store holds for a key never decreases, even across crashes. An entry
 *       disappears only if it is a tombstone whose grace period is over, or if the node does not
 *       own the key. No restart brings it back then.
 *   <li>P7: a dead entry is removed only after all owners have held it or a newer version. After an
 *       early removal, no owner holds or takes in an older value. On a full disk, a restart may
 *       bring the dead entry back.
 * </ul>
 *
 * A store whose disk was destroyed is exempt from I5 and I7 from then on. With {@code
 * sync=interval(T)} a power loss takes a store back to what it had synced ({@link
 * UnsyncedDataTracker}), and all owners hold a delete when all have synced it.
 */
final class StoreHistoryChecker {

    private static final long REAP_SLACK_MILLIS = 1_500;

    /** What a store held when it was looked at last. */
    private record Held(Version version, long deadSinceMillis) {}

    private record Change(SimNode node, int leaf) {}

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final DurabilityChecker durability;

    /**
     * When a store first held each ballot. Hidden keys age from then on, even if their versions are
     * in the future.
     */
    private final Map<Version, Long> ballotMillis = new HashMap<>();

    private final List<Map<Key, Held>> held = new ArrayList<>();
    private final List<Map<Key, Version>> highestEver = new ArrayList<>();

    /** The ring on which the last removal of each key's tombstone was ordered. */
    private final Map<Key, Integer> removalRings = new TreeMap<>();

    private final Map<Integer, List<Key>> keysByLeaf = new HashMap<>();

    /** The newest version of each key whose removal was ordered after a member needed space. */
    private final Map<Key, Version> removedEarly = new TreeMap<>();

    /** The nodes that have removed an entry while their disk was full. */
    private final BitSet removedOnFullDisk = new BitSet();

    private boolean spaceWasNeeded;
    private final BitSet destroyed = new BitSet();
    private final List<Change> changes = new ArrayList<>();

    StoreHistoryChecker(
            SimCluster cluster, InvariantMonitor monitor, DurabilityChecker durability) {
        this.cluster = cluster;
        this.monitor = monitor;
        this.durability = durability;
        for (int i = 0; i < cluster.spec.nodes(); i++) {
            held.add(new TreeMap<>());
            highestEver.add(new TreeMap<>());
        }
    }

    /** What a node's store held of all keys when it was looked at last. */
    List<Version> heldBy(SimNode node) {
        return held.get(node.index).values().stream().map(Held::version).toList();
    }

    /** What a node's store held of a key when it was looked at last, or null. */
    Version heldBy(SimNode node, Key key) {
        Held last = held.get(node.index).get(key);
        return last == null ? null : last.version;
    }

    /** The highest version that a node's store ever held of a key, or null. */
    Version highestEver(SimNode node, Key key) {
        return highestEver.get(node.index).get(key);
    }

    boolean anyDestroyed() {
        return !destroyed.isEmpty();
    }

    void follow(Key key) {
        keysByLeaf.computeIfAbsent(MerkleTree.leafOf(key.token()), _ -> new ArrayList<>()).add(key);
    }

    // ---- what happens

    /** The disk of a node was destroyed. A call of {@link #removed} follows. */
    void destroyed(SimNode node) {
        destroyed.set(node.index);
    }

    /** Forgets the versions of a node whose data is gone. */
    void removed(SimNode node) {
        held.get(node.index).clear();
    }

    void opened(SimNode node, Node running) {
        running.store()
                .queries()
                .onChange((leaf, before, after) -> changes.add(new Change(node, leaf)));
        for (Key key : cluster.keys) {
            staysGone(node, key, running.store().version(key));
            inspect(node, running, key);
        }
        changes.clear();
    }

    /** Records a power loss, after which a store has only the versions that it had synced. */
    void powerLost(SimNode node) {
        for (Key key : cluster.keys) {
            Version synced = monitor.unsynced().synced(node, key);
            if (synced == null) {
                held.get(node.index).remove(key);
            } else {
                long deadSince = monitor.versions().deadSinceMillis(key, synced);
                held.get(node.index).put(key, new Held(synced, deadSince));
            }
        }
    }

    void ended(SimNode node) {
        changes.removeIf(change -> change.node == node);
    }

    void sends(SimNode node) {
        spaceWasNeeded |=
                node.opened() != null
                        && node.opened().store().upkeep().deadEntryCost() == DeadEntryCost.HIGH;
    }

    void removalOrdered(SimNode leader, Request.ReapTombstones request) {
        request.tombstones().forEach(tombstone -> removalRings.put(tombstone.key(), leader.ring()));
        if (spaceWasNeeded) {
            for (Request.KeyVersion dead : request.tombstones()) {
                monitor.versions().removed(dead.key(), dead.version());
                removedEarly.merge(dead.key(), dead.version(), ClientHistoryChecker::higher);
                cluster.owners(leader.ring(), dead.key())
                        .forEach(owner -> notHidden(owner, dead.key()));
            }
        }
    }

    /** Whether this version of a key, or a newer one, was removed early. */
    boolean isRemovedEarly(Key key, Version version) {
        return removedEarly.containsKey(key) && !version.isNewerThan(removedEarly.get(key));
    }

    private void notHidden(SimNode owner, Key key) {
        Held copy = held.get(owner.index).get(key);
        InvariantViolation.check(
                copy == null
                        || copy.deadSinceMillis <= monitor.timestampChecker().nowMillis()
                        || !removedEarly.containsKey(key)
                        || !removedEarly.get(key).isNewerThan(copy.version)
                        || destroyed.get(owner.index)
                        || monitor.forkMayPass(),
                "I5",
                () ->
                        owner.id
                                + " holds "
                                + copy
                                + " of "
                                + key
                                + ", hidden by the removed "
                                + removedEarly.get(key));
    }

    void afterEvent() {
        if (!changes.isEmpty()) {
            lookAtChanges();
        }
    }

    private void lookAtChanges() {
        List<Change> now = List.copyOf(changes);
        changes.clear();
        for (Change change : now) {
            Node node = change.node.opened();
            if (node == null) {
                continue;
            }
            for (Key key : keysByLeaf.getOrDefault(change.leaf, List.of())) {
                inspect(change.node, node, key);
            }
        }
    }

    // ---- what must hold

    private void staysGone(SimNode node, Key key, Version found) {
        Version highest = highestEver(node, key);
        InvariantViolation.check(
                found == null
                        || highest == null
                        || found.isNewerThan(highest)
                        || heldBy(node, key) != null
                        || (removedOnFullDisk.get(node.index)
                                && monitor.versions().deadSinceMillis(key, found) != Long.MAX_VALUE)
                        || monitor.isLost(node)
                        || monitor.unsynced().possible(),
                "I7",
                () -> node.id + " had nothing of " + key + ", and after a restart " + found);
    }

    private void inspect(SimNode node, Node running, Key key) {
        Held before = held.get(node.index).get(key);
        IndexEntry meta = running.store().entry(key);
        if (meta == null) {
            if (before != null && running.store().cells().status().spaceShort()) {
                removedOnFullDisk.set(node.index);
            }
            holdsNothing(node, key, before);
        } else {
            holds(node, running, meta, before);
        }
    }

    private void holdsNothing(SimNode node, Key key, Held before) {
        if (before != null && !destroyed.get(node.index)) {
            if (SimNodeTools.owns(node, key)) {
                mayBeGone(node, key, before);
            } else if (!isRemovedEarly(key, before.version)) {
                monitor.heldByAll().givenUp(node, key, before.version);
            }
        }
        held.get(node.index).remove(key);
        monitor.unsynced().dropped(node, key);
        monitor.lostWrites().lookAt(key);
    }

    private void holds(SimNode node, Node running, IndexEntry meta, Held before) {
        Key key = meta.key();
        Version version = meta.version();
        if (before != null && !destroyed.get(node.index)) {
            InvariantViolation.check(
                    version.isNewerThan(before.version)
                            || (version.equals(before.version)
                                    && (meta.deadSinceMillis() <= before.deadSinceMillis
                                            || monitor.unsynced().possible())),
                    "I7",
                    () -> node.id + " held " + before + " of " + key + ", now " + version);
        }
        if (meta.tombstone() && !key.isHidden() && !monitor.isPlanted(version)) {
            monitor.history().deletes().saw(key, version);
        }
        highestEver.get(node.index).merge(key, version, ClientHistoryChecker::higher);
        held.get(node.index).put(key, new Held(version, meta.deadSinceMillis()));
        monitor.versions().held(node, running, meta);
        monitor.conditions().stored(meta);
        if (key.isHidden()) {
            ballotMillis.putIfAbsent(version, monitor.timestampChecker().nowMillis());
        }
        notDeletedBefore(node, key, version, meta.tombstone());
        monitor.timestampChecker().notFromTheFuture(node, key, version);
        if (!destroyed.get(node.index)
                // On a damaged disk, only a record that is still intact has to be durable.
                || running.store().holds(key, version)) {
            durability.shows(node, key, version);
        }
    }

    private void mayBeGone(SimNode node, Key key, Held before) {
        InvariantViolation.check(
                before.deadSinceMillis != Long.MAX_VALUE,
                "I7",
                () -> node.id + " held " + before + " of " + key + ", now nothing");
        // The ring may have changed while the removal was written to disk.
        Version everywhere =
                ClientHistoryChecker.higher(
                        monitor.heldByAll().held(node.ring(), key),
                        monitor.heldByAll().held(removalRings.getOrDefault(key, node.ring()), key));
        InvariantViolation.check(
                anyDestroyed()
                        || isRemovedEarly(key, before.version)
                        || (everywhere != null && everywhere.compareTo(before.version) >= 0),
                "P7",
                () ->
                        node.id
                                + " reaped "
                                + before
                                + " of "
                                + key
                                + "; all owners held at the most "
                                + everywhere);
        long since =
                key.isHidden()
                        ? Math.min(
                                before.deadSinceMillis,
                                ballotMillis.getOrDefault(before.version, Long.MAX_VALUE))
                        : before.deadSinceMillis;
        long age = monitor.timestampChecker().nowMillis() - since;
        InvariantViolation.check(
                age + REAP_SLACK_MILLIS >= monitor.minTombstoneAgeMillis(node)
                        || PlanQueries.manyClocksAreWrong(monitor.plan()),
                "I7",
                () -> node.id + " reaped " + before + " of " + key + " after " + age + " ms");
    }

    private void notDeletedBefore(SimNode node, Key key, Version version, boolean tombstone) {
        if (!SimNodeTools.owns(node, key)) {
            return;
        }
        notHidden(node, key);
        Version deleted = monitor.heldByAll().deleted(node.ring(), key);
        if (deleted != null && !tombstone && !destroyed.get(node.index) && !monitor.forkMayPass()) {
            // A hidden key may also get the same version as the delete, because the tombstone that
            // clears a proposal has the version of that proposal. All owners have that version
            // before all of them have the tombstone.
            InvariantViolation.check(
                    version.isNewerThan(deleted) || (key.isHidden() && version.equals(deleted)),
                    "I5",
                    () -> node.id + " took " + version + " of " + key + ", deleted by " + deleted);
        }
        monitor.heldByAll().changed(key);
    }
}
