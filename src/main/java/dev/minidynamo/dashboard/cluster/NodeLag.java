package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.store.model.NodeId;

import java.util.Optional;

/**
 * How far one node is behind the others. Its column, its bars, its events and the chart show this.
 *
 * @param behind whether the node has missed writes or is catching up, even if it cannot get them
 *     now. A write that is under way does not count
 * @param keys the number of keys whose last write the node is known to lack
 */
public record NodeLag(boolean behind, long keys, Accuracy accuracy) {

    /** What the number of keys means. */
    public enum Accuracy {
        EXACT,
        /** It comes from the hints for the node, or from its share of the ring. */
        ESTIMATE,
        /** It counts only the rows of the table. */
        LOWER_BOUND
    }

    static NodeLag of(ClusterSnapshot cluster, NodeSnapshot node) {
        NodeId id = node.view().id();
        boolean reachable =
                node.healthy()
                        && cluster.running()
                                .noneMatch(peer -> peer.report().considersDown(node.id()));
        long missed =
                reachable
                        ? cluster.running()
                                .mapToLong(
                                        keeper -> CatchUpProgress.missedWrites(keeper.report(), id))
                                .sum()
                        : cluster.clientHintsFor(node.id());
        Optional<CatchUpProgress> progress = cluster.catchUpOf(node);
        boolean behind = missed > 0 || progress.isPresent();
        long counted = Math.max(missed, progress.map(CatchUpProgress::lackingKeys).orElse(0L));
        long estimate = withoutRepeatedKeys(counted, cluster, id);
        long rows = cluster.copies().rowsLackedBy(id);
        if (estimate > rows) {
            return new NodeLag(behind, estimate, Accuracy.ESTIMATE);
        }
        boolean compared = cluster.nodes().size() == 1 || node.hasRunAntiEntropy();
        boolean complete =
                reachable
                        && compared
                        && !behind
                        && rows == 0
                        && cluster.links().isEmpty()
                        && cluster.hintsFor(node.id()) == 0;
        return new NodeLag(behind, rows, complete ? Accuracy.EXACT : Accuracy.LOWER_BOUND);
    }

    /**
     * Corrects a count of hints, because several nodes can keep a hint of the same key. Example: n2
     * is down, and clients write five keys through n1 and n3. Each keeps five hints, but n2 lacks
     * five keys. The table shows such repetitions for its rows. Beyond these, the count is limited
     * to the keys of the fullest node if every node owns every key.
     */
    private static long withoutRepeatedKeys(long count, ClusterSnapshot cluster, NodeId node) {
        long keys = count - cluster.copies().repeatedHintsFor(node);
        if (cluster.config().nodes().size() > cluster.config().n()) {
            return keys;
        }
        long allKeys =
                cluster.nodes().stream()
                        .map(NodeSnapshot::report)
                        .mapToLong(report ->
                                Math.max(
                                        report.store().keys(), report.clientHintsFor(node.value())))
                        .max()
                        .orElse(0);
        return Math.min(keys, allKeys);
    }

    /** Whether the node may lack keys, although none is known. */
    public boolean isUnknown() {
        return accuracy == Accuracy.LOWER_BOUND && keys == 0;
    }

    public String text() {
        String number = DisplayFormat.number(keys);
        return switch (accuracy) {
            case EXACT -> number;
            case ESTIMATE -> "about " + number;
            case LOWER_BOUND -> isUnknown() ? "unknown" : "at least " + number;
        };
    }
}
