package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.StoreStatus;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * The state of a node that is getting data which it lacks, because it has missed writes, has lost
 * its disk, or joins.
 *
 * @param percent the share of its keys of which it has the current copy; null if the reports do not
 *     show it
 * @param lackingKeys estimates the number of its other keys
 */
public record CatchUpProgress(@Nullable Integer percent, long lackingKeys) {

    public static final String WORD = "catching up";

    /** A younger hint may only mean that one write was slow. This exceeds its usual timeout. */
    private static final long MIN_HINT_AGE_MILLIS = 4_000;

    /**
     * Returns the progress of a node, unless it lacks nothing.
     *
     * @param reports those of all running nodes
     * @param ownership the share of the ring that a node owns
     */
    public static Optional<CatchUpProgress> of(
            NodeId node, Map<NodeId, NodeReport> reports, ToDoubleFunction<NodeId> ownership) {
        NodeReport own = reports.get(node);
        long hinted =
                reports.values().stream()
                        .filter(keeper ->
                                !keeper.considersDown(node.value()) && !keeper.hints().paused())
                        .mapToLong(keeper -> missedWrites(keeper, node))
                        .sum();
        if (own == null || (hinted == 0 && !isCopying(own))) {
            return Optional.empty();
        }
        double owned = ownership.applyAsDouble(node) * copiesInTheRing(reports, ownership);
        long lacking = Math.max(hinted, Math.round(owned) - own.store().liveKeys());
        return Optional.of(
                new CatchUpProgress(
                        owned < 1 || lacking == 0
                                ? null
                                : Integer.valueOf((int) Math.max(0, 100 - 100 * lacking / owned)),
                        lacking));
    }

    /**
     * Returns the number of clients' keys for which one node keeps a hint for another, unless all
     * hints are young.
     */
    static long missedWrites(NodeReport keeper, NodeId node) {
        return keeper.hints().targets().stream()
                .filter(hints ->
                        hints.target().equals(node)
                                && hints.oldestAgeMillis() >= MIN_HINT_AGE_MILLIS)
                .mapToLong(HintStatus.Target::clientKeys)
                .sum();
    }

    private static boolean isCopying(NodeReport node) {
        return !node.synchronised()
                || !node.pending().isEmpty()
                || node.antiEntropy().pullingMany();
    }

    /**
     * Estimates the copies of all nodes from the node that is fullest for its share of the ring.
     */
    private static double copiesInTheRing(
            Map<NodeId, NodeReport> reports, ToDoubleFunction<NodeId> ownership) {
        double most = 0;
        for (var entry : reports.entrySet()) {
            double share = ownership.applyAsDouble(entry.getKey());
            StoreStatus store = entry.getValue().store();
            double notOwned =
                    (double) entry.getValue().antiEntropy().strays()
                            / Math.max(1, store.keys() + store.hiddenKeys());
            most = Math.max(most, share == 0 ? 0 : store.liveKeys() * (1 - notOwned) / share);
        }
        return most;
    }

    /** Returns a text such as "57 % caught up", or an empty one. */
    public String text() {
        return percent == null ? "" : percent + " % caught up";
    }
}
