package dev.minidynamo.api;

import dev.minidynamo.api.NodeLag.Accuracy;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.StoreStatus;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Estimates how far each node is behind, from one sample of the cluster. */
public final class LagEstimator {

    /**
     * The age from which hints show that a reachable node is behind. It exceeds the usual timeout
     * of a write, because a younger hint may only mean that one write was slow.
     */
    private static final long MIN_HINT_AGE_MILLIS = 4_000;

    /**
     * A node and its last report.
     *
     * @param running whether the report is current
     * @param up whether the node serves reads and writes
     */
    public record Reported(NodeId id, NodeReport report, boolean running, boolean up) {}

    /** What is known about the single keys that the dashboard's table shows. */
    public interface TableCopies {

        /** An empty table. */
        TableCopies NONE = new TableCopies() {};

        /** Returns the number of keys of which the node lacks the last write. */
        default long rowsLackedBy(NodeId node) {
            return 0;
        }

        /** Returns the number of hints for the node that repeat the key of another hint. */
        default long repeatedHintsFor(NodeId node) {
            return 0;
        }
    }

    private final List<Reported> nodes;
    private final ToDoubleFunction<NodeId> ownership;
    private final TableCopies copies;
    private final boolean allOwnEveryKey;
    private final boolean hasLinkFaults;

    /** {@code ownership} returns the share of the ring that a node owns. */
    public LagEstimator(
            List<Reported> nodes,
            ToDoubleFunction<NodeId> ownership,
            TableCopies copies,
            boolean allOwnEveryKey,
            boolean hasLinkFaults) {
        this.nodes = nodes;
        this.ownership = ownership;
        this.copies = copies;
        this.allOwnEveryKey = allOwnEveryKey;
        this.hasLinkFaults = hasLinkFaults;
    }

    /**
     * Returns the lag of a node that is up and catching up; empty if it is not catching up. The
     * estimate uses only the nodes' current reports, and not the copies that the dashboard
     * collects.
     */
    public static Optional<NodeLag> whileCatchingUp(
            NodeId id, Map<NodeId, NodeReport> reports, ToDoubleFunction<NodeId> ownership) {
        List<Reported> nodes =
                reports.entrySet().stream()
                        .map(node -> new Reported(node.getKey(), node.getValue(), true, true))
                        .toList();
        LagEstimator estimator =
                new LagEstimator(
                        nodes,
                        ownership,
                        TableCopies.NONE,
                        /* allOwnEveryKey= */ false,
                        /* hasLinkFaults= */ false);
        return nodes.stream()
                .filter(node -> node.id.equals(id) && estimator.isCatchingUp(node))
                .findFirst()
                .map(estimator::lagOf);
    }

    /**
     * Whether a node is receiving data, because it has missed writes, has lost its disk, or joins.
     */
    public boolean isCatchingUp(Reported node) {
        return node.up
                && node.running
                && (isCopying(node.report)
                        || runningReports().anyMatch(keeper -> deliversHints(keeper, node.id)));
    }

    public NodeLag lagOf(Reported node) {
        boolean reachable =
                node.up && runningReports().noneMatch(peer -> peer.considersDown(node.id.value()));
        long hints =
                reachable
                        ? runningReports().mapToLong(keeper -> oldHints(keeper, node.id)).sum()
                        : allHints(node.id);
        boolean catchingUp = isCatchingUp(node);
        long held = node.report.store().liveKeys();
        long rows = copies.rowsLackedBy(node.id);
        if (hints == 0 && !catchingUp) {
            boolean exact = reachable && rows == 0 && hasComparedWithPeers(node);
            return new NodeLag(
                    false,
                    rows,
                    exact ? Accuracy.EXACT : Accuracy.LOWER_BOUND,
                    rows == 0 && held > 0 ? Integer.valueOf(100) : null);
        }
        long owned = ownedKeys(node.id);
        long estimate = Math.max(keysOfHints(hints, node.id), catchingUp ? owned - held : 0);
        long lacking = Math.max(estimate, rows);
        boolean measurable = lacking > 0 && (hints > 0 || estimate > 0);
        return new NodeLag(
                true,
                lacking,
                estimate > rows ? Accuracy.ESTIMATE : Accuracy.LOWER_BOUND,
                measurable ? Integer.valueOf(percentCurrent(held, lacking, owned)) : null);
    }

    /**
     * Returns the percentage of a node's keys that are current. A missed write may belong to a key
     * that the node holds or to a new key, so the total lies between {@code held} and {@code held +
     * lacking}.
     */
    private static int percentCurrent(long held, long lacking, long owned) {
        long all = Math.clamp(owned, Math.max(held, lacking), held + lacking);
        return (int) (100 * (all - lacking) / all);
    }

    /**
     * Whether anti-entropy has compared this node with its peers, and there are no link faults or
     * hints that could indicate a newer difference.
     */
    private boolean hasComparedWithPeers(Reported node) {
        AntiEntropyStatus antiEntropy = node.report.antiEntropy();
        return (nodes.size() == 1 || (antiEntropy.enabled() && antiEntropy.lastRunMillis() > 0))
                && !hasLinkFaults
                && allHints(node.id) == 0;
    }

    private static boolean isCopying(NodeReport node) {
        return !node.synchronised()
                || !node.pending().isEmpty()
                || node.antiEntropy().pullingMany();
    }

    private static boolean deliversHints(NodeReport keeper, NodeId node) {
        return oldHints(keeper, node) > 0
                && !keeper.considersDown(node.value())
                && !keeper.hints().paused();
    }

    /**
     * Returns the number of hints that {@code keeper} keeps for {@code node}. Returns 0 if even the
     * oldest of them is younger than {@link #MIN_HINT_AGE_MILLIS}.
     */
    private static long oldHints(NodeReport keeper, NodeId node) {
        return keeper.hints().targets().stream()
                .filter(hints ->
                        hints.target().equals(node)
                                && hints.oldestAgeMillis() >= MIN_HINT_AGE_MILLIS)
                .mapToLong(HintStatus.Target::clientKeys)
                .sum();
    }

    private long allHints(NodeId node) {
        return nodes.stream().mapToLong(keeper -> keeper.report.clientHintsFor(node.value())).sum();
    }

    /**
     * Converts a count of hints to a count of keys. They differ because several nodes can keep a
     * hint of the same key. Example: n2 is down, and clients write five keys through n1 and n3.
     * Each keeps five hints, but n2 lacks five keys. Such duplicates are known, and subtracted,
     * only for the keys in the table. If every node owns every key, the result is also capped at
     * the number of keys on the fullest node.
     */
    private long keysOfHints(long hints, NodeId node) {
        long keys = hints - copies.repeatedHintsFor(node);
        if (!allOwnEveryKey) {
            return keys;
        }
        long allKeys =
                nodes.stream()
                        .map(Reported::report)
                        .mapToLong(report ->
                                Math.max(
                                        report.store().keys(), report.clientHintsFor(node.value())))
                        .max()
                        .orElse(0);
        return Math.min(keys, allKeys);
    }

    /**
     * Estimates how many keys a node should have. Each running node's key count, divided by its
     * share of the ring, gives an estimate of the total. The highest of these is multiplied by this
     * node's share.
     */
    private long ownedKeys(NodeId id) {
        double allCopies = 0;
        for (Reported node : nodes) {
            double share = ownership.applyAsDouble(node.id);
            if (node.running && share > 0) {
                StoreStatus store = node.report.store();
                double notOwned =
                        (double) node.report.antiEntropy().strays()
                                / Math.max(1, store.keys() + store.hiddenKeys());
                allCopies = Math.max(allCopies, store.liveKeys() * (1 - notOwned) / share);
            }
        }
        return Math.round(ownership.applyAsDouble(id) * allCopies);
    }

    private Stream<NodeReport> runningReports() {
        return nodes.stream().filter(Reported::running).map(Reported::report);
    }
}
