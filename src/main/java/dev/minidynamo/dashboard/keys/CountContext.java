package dev.minidynamo.dashboard.keys;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.lag.FolderLag;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts from a snapshot that are needed to interpret the nodes' key counts. The nodes count at
 * slightly different moments, so the counts alone cannot tell a fault from a write that is under
 * way.
 *
 * @param behind the running nodes that have missed writes
 * @param absent the nodes that do not run, and have missed the {@link Tally#recent} writes
 * @param settledMillis a point in time. Only writes that were made after it may still be on their
 *     way to a healthy node
 */
record CountContext(Set<String> behind, Set<String> absent, long settledMillis) {

    /**
     * How long a write may be under way. It exceeds the usual timeout, after which a write is
     * stored as a hint.
     */
    private static final long WRITE_MILLIS = 4_000;

    /** Nodes round the time of their oldest hint down to a second. */
    private static final long ROUNDING_MILLIS = 1_000;

    /**
     * Creates the context for a count. {@code afterwards} has the report that each node has sent
     * after it counted.
     */
    static CountContext of(ClusterSnapshot snapshot, Map<String, NodeReport> afterwards) {
        long sinceMillis = sinceMillis(snapshot);
        long nowMillis =
                snapshot.running()
                        .mapToLong(node -> node.report().clock().wallMillis())
                        .max()
                        .orElse(0);
        boolean anyRowMayDiffer =
                snapshot.running()
                        .anyMatch(node ->
                                hasRemovedOrMoved(
                                        snapshot,
                                        node,
                                        afterwards.getOrDefault(node.id(), node.report())));
        return new CountContext(
                ids(snapshot.running().filter(node -> snapshot.lagOf(node).behind())),
                ids(
                        snapshot.nodes().stream()
                                .filter(node -> isAbsentSince(snapshot, node, sinceMillis))),
                anyRowMayDiffer ? Long.MIN_VALUE : nowMillis - WRITE_MILLIS);
    }

    /**
     * Whether a key has been deleted or has expired on a node since the snapshot, or the ring has
     * changed. Unlike a write, these changes leave no timestamp in a count, so they may explain a
     * difference in any row.
     */
    private static boolean hasRemovedOrMoved(
            ClusterSnapshot snapshot, NodeSnapshot node, NodeReport after) {
        StoreStatus before = node.report().store();
        return after.store().keys() - after.store().liveKeys() != before.keys() - before.liveKeys()
                || after.ringEpoch() != node.report().ringEpoch()
                || after.ringEpoch() != snapshot.ring().members().changes();
    }

    /**
     * Whether a stopped node has missed all writes since {@code sinceMillis}. This is false for a
     * node that stopped while it was catching up, because it has an unknown part of these writes.
     */
    private static boolean isAbsentSince(
            ClusterSnapshot snapshot, NodeSnapshot node, long sinceMillis) {
        long oldest = oldestHintMillis(snapshot, node);
        return node.condition().stopped()
                && oldest != Long.MAX_VALUE
                && oldest - sinceMillis < WRITE_MILLIS
                && (node.answering() || node.report().clock().wallMillis() - oldest < WRITE_MILLIS);
    }

    /** Returns the time from which a write counts as recent: that of the oldest hint. */
    static long sinceMillis(ClusterSnapshot snapshot) {
        return snapshot.nodes().stream()
                .mapToLong(node -> oldestHintMillis(snapshot, node))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static long oldestHintMillis(ClusterSnapshot snapshot, NodeSnapshot target) {
        long rounded =
                snapshot.running()
                        .map(NodeSnapshot::report)
                        .flatMapToLong(keeper ->
                                keeper.hints().targets().stream()
                                        .filter(hints ->
                                                hints.clientKeys() > 0
                                                        && hints.target()
                                                                .equals(target.view().id()))
                                        .mapToLong(hints ->
                                                keeper.clock().wallMillis()
                                                        - hints.oldestAgeMillis()))
                        .min()
                        .orElse(Long.MAX_VALUE);
        // The time of the oldest hint is rounded down to a second. If the process stopped within
        // that second, it still received the writes before its stop, so the time of the stop is
        // used.
        long stopped = target.view().sinceMillis();
        boolean within =
                target.condition().stopped()
                        && stopped > rounded
                        && stopped - rounded < ROUNDING_MILLIS;
        return within ? stopped : rounded;
    }

    private static Set<String> ids(Stream<NodeSnapshot> nodes) {
        return nodes.map(NodeSnapshot::id).collect(Collectors.toSet());
    }

    /**
     * Marks a node's lag as pending if a write that is still under way can explain it. Otherwise
     * returns the lag unchanged.
     */
    FolderLag allowingForWrites(String node, FolderLag share, long writtenMillis) {
        return share.differs() && !behind.contains(node) && writtenMillis > settledMillis
                ? share.asPending()
                : share;
    }
}
