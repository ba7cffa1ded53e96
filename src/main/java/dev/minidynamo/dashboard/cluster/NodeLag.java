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
                        : cluster.hintsFor(node.id());
        Optional<CatchUpProgress> progress = cluster.catchUpOf(node);
        boolean behind = missed > 0 || progress.isPresent();
        long estimate = Math.max(missed, progress.map(CatchUpProgress::lackingKeys).orElse(0L));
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

    public String text() {
        String number = DisplayFormat.number(keys);
        return switch (accuracy) {
            case EXACT -> number;
            case ESTIMATE -> "about " + number;
            case LOWER_BOUND -> keys == 0 ? "unknown" : "at least " + number;
        };
    }
}
