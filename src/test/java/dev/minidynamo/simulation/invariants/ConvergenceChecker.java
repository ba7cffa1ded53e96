package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What must hold some time after all faults have ended and the clients have become quiet.
 *
 * <ul>
 *   <li>I1: the owners hold each acknowledged version, or a newer one.
 *   <li>I3: all owners hold the same cell, which is at least as new as {@link
 *       LostWriteChecker#owed} requires.
 *   <li>I4: no hint is left.
 *   <li>I9: no cell is that of a rejected put or delete.
 *   <li>I10: nodes that do not own a key hold nothing for it.
 *   <li>I11: nothing is in flight or queued.
 *   <li>P7: tombstones and expired values are removed once the grace period is over.
 * </ul>
 */
public final class ConvergenceChecker {

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final ResourceBoundsChecker upkeep;
    private final long n;

    public ConvergenceChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
        this.upkeep = new ResourceBoundsChecker(cluster);
        this.n = PlanQueries.highestN(cluster.plan);
    }

    /** Describes why the cluster has not converged yet; returns an empty text if it has. */
    public String pending() {
        if (!cluster.hasDesiredRing()) {
            return "the ring is not yet as wished";
        }
        for (SimNode node : cluster.members()) {
            if (node.node() == null) {
                return node.id + " does not run";
            }
            Node running = node.node();
            if (running.catchUp().readEligibility() != ReadEligibility.YES) {
                return node.id
                        + " is not synchronised: "
                        + running.antiEntropy().status().notSynchronisedBecause();
            }
            if (running.horizon().doubtedRemoval() > 0) {
                return node.id + " refuses a folder";
            }
            int outstanding = running.antiEntropy().status().partitionsToSynchronise();
            if (outstanding > 0) {
                return node.id + " has yet to compare " + outstanding + " partitions";
            }
            if (running.hints().status().count() > 0) {
                return node.id + " holds hints: " + running.hints().status().targets();
            }
        }
        for (Key key : cluster.keys) {
            String differs = differs(key);
            if (!differs.isEmpty()) {
                return differs;
            }
        }
        return "";
    }

    private String differs(Key key) {
        List<SimNode> owners = cluster.owners(cluster.newestRing(), key);
        IndexEntry first = meta(owners.getFirst(), key);
        for (SimNode node : cluster.members()) {
            IndexEntry meta = meta(node, key);
            if (!owners.contains(node)) {
                if (meta != null) {
                    return node.id + " holds " + meta + " and does not own it";
                }
            } else if (!Objects.equals(version(first), version(meta))
                    || (meta != null && key.isHidden() && meta.tombstone() != first.tombstone())) {
                return key
                        + ": "
                        + owners.getFirst().id
                        + " holds "
                        + first
                        + ", "
                        + node.id
                        + " holds "
                        + meta;
            } else if (node.node().store().read(key).isRefusal(Reason.UNREADABLE)) {
                // The read above makes the store notice the damage, so that the copy gets repaired.
                return key + " is damaged at " + node.id;
            }
        }
        return "";
    }

    private static IndexEntry meta(SimNode node, Key key) {
        return node.node().store().entry(key);
    }

    private static Version version(IndexEntry meta) {
        return meta == null ? null : meta.version();
    }

    /** Checks the converged cluster. */
    public void check() {
        monitor.history().checkAllEnded();
        monitor.erasedValues().check();
        for (Key key : cluster.keys) {
            List<Reply> copies = new ArrayList<>();
            for (SimNode owner : cluster.owners(cluster.newestRing(), key)) {
                copies.add(owner.node().store().read(key));
            }
            copies.forEach(copy -> checkSame(key, copies.getFirst(), copy));
            checkNothingLost(key, copies.getFirst());
            monitor.history().deletes().check(key);
        }
        checkBounds();
        upkeep.checkNothingInFlight();
    }

    private static void checkSame(Key key, Reply first, Reply other) {
        InvariantViolation.check(
                first.equals(other),
                "I3",
                () -> "owners of " + key + " hold " + first + " and " + other);
    }

    private void checkNothingLost(Key key, Reply copy) {
        Version owed = monitor.lostWrites().owed(key);
        switch (copy) {
            case Reply.Found(Cell cell) -> {
                InvariantViolation.check(
                        owed == null || cell.version().compareTo(owed) >= 0,
                        "I1",
                        () -> owed + " of " + key + " was acknowledged or read; left is " + cell);
                monitor.saw(key, cell);
                if (cell instanceof Cell.Live live) {
                    monitor.history().wasWritten(key, live);
                }
            }
            case Reply.Missing() ->
                    InvariantViolation.check(
                            owed == null || reaped(key, owed),
                            "I1",
                            () ->
                                    owed
                                            + " of "
                                            + key
                                            + " was acknowledged or read; nothing is left");
            case Reply damaged ->
                    throw new InvariantViolation("I3", key + " is still damaged at its owners");
        }
    }

    /** P18: describes a proposal that a member still holds; empty if there is none. */
    public String unsettledProposal() {
        return cluster.keys.stream()
                .filter(Key::isHidden)
                .flatMap(this::copies)
                .filter(IndexEntry::isPermanent)
                .map(proposal -> proposal + " is not settled")
                .findFirst()
                .orElse("");
    }

    private Stream<IndexEntry> copies(Key key) {
        return cluster.members().stream()
                .filter(node -> node.node() != null)
                .map(node -> meta(node, key))
                .filter(Objects::nonNull);
    }

    /**
     * Whether a hidden key of this key has a version later than {@code millis}, for example from a
     * wrong clock. A dead entry is not removed before its hidden keys.
     */
    private boolean hasHiddenKeyAfter(Key key, long millis) {
        return HiddenKey.allOf(key).stream()
                .flatMap(this::copies)
                .anyMatch(hidden -> hidden.version().wallMillis() > millis);
    }

    /**
     * P7: describes a tombstone or expired value that was already dead at {@code deadSinceMillis}
     * and has not been removed; returns an empty text if there is none.
     */
    public String unreaped(Predicate<Key> keys, long deadSinceMillis) {
        for (SimNode node : cluster.members()) {
            if (node.node() == null) {
                return node.id + " does not run";
            }
            for (Key key : cluster.keys) {
                IndexEntry meta = meta(node, key);
                if (meta != null
                        && meta.deadSinceMillis() <= deadSinceMillis
                        && keys.test(key)
                        && !hasHiddenKeyAfter(key, deadSinceMillis)) {
                    return node.id + " holds " + meta + ": " + node.node().reaper().status();
                }
            }
        }
        return "";
    }

    private boolean reaped(Key key, Version owed) {
        return monitor.versions().isDeadSince(key, owed, 0);
    }

    /** I11 at any time: queues are within their bounds. */
    public void checkBounds() {
        upkeep.checkBounds(
                ResourceBoundsChecker.VALUE_BYTES,
                node ->
                        n * monitor.history().getsUnderWay(node) * SimulationPlan.LARGE_BYTES
                                + n * monitor.lists().bytesUnderWay(node));
    }
}
