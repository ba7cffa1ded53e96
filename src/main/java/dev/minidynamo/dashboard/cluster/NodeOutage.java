package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The figures of one outage or join of a node, from its first snapshot until it has caught up. */
final class NodeOutage {

    private final long beganMillis;
    private final long processMillis;
    private final long hintsBefore;
    private final long pulledBefore;
    private final Set<String> keepers = new HashSet<>();
    private long mostHints;
    private long backMillis;
    private boolean empty;
    private boolean hadOldCopies;

    /** {@code before} is the last snapshot before the outage. */
    NodeOutage(ClusterSnapshot before, NodeSnapshot node, long nowMillis) {
        NodeReport report = before.node(node.id()).orElse(node).report();
        this.beganMillis = nowMillis;
        this.backMillis = nowMillis;
        this.processMillis = report.startedMillis();
        this.hintsBefore = hintsReceived(before, node);
        this.pulledBefore = report.antiEntropy().totalPulled();
    }

    private static long hintsReceived(ClusterSnapshot cluster, NodeSnapshot node) {
        LocalCopiesReport copies = cluster.copies().of(node.view().id()).report();
        return copies == null || copies.startedMillis() != node.report().startedMillis()
                ? 0
                : copies.hintsReceived();
    }

    /** Updates the figures from the next snapshot. */
    void observe(ClusterSnapshot cluster, NodeSnapshot node) {
        countHints(cluster, node);
        boolean receives =
                node.healthy()
                        ? cluster.isCatchingUp(node) || !cluster.lagOf(node).behind()
                        : node.condition() == NodeCondition.STARTING && node.answering();
        if (!receives) {
            backMillis = cluster.atMillis();
        }
    }

    /**
     * Updates the number of hints for the node, including hints that were stored and delivered
     * between two snapshots.
     */
    void countHints(ClusterSnapshot cluster, NodeSnapshot node) {
        keepers.addAll(cluster.keepersFor(node.id()));
        mostHints =
                Math.max(mostHints, Math.max(cluster.hintsFor(node.id()), hintsGot(cluster, node)));
    }

    private long hintsGot(ClusterSnapshot cluster, NodeSnapshot node) {
        return hintsReceived(cluster, node) - (isSameProcess(node) ? hintsBefore : 0);
    }

    private boolean isSameProcess(NodeSnapshot node) {
        return node.report().startedMillis() == processMillis;
    }

    void markEmpty() {
        empty = true;
    }

    void markOldCopies() {
        hadOldCopies = true;
    }

    boolean hasHints() {
        return !keepers.isEmpty();
    }

    boolean hasLackedData() {
        return empty || hadOldCopies || hasHints();
    }

    String describeHints() {
        return "missed writes: %s kept %s for it"
                .formatted(
                        DisplayFormat.list(keepers.stream().sorted().toList()),
                        DisplayFormat.count(mostHints, "hint"));
    }

    String describeReturn(long nowMillis) {
        return "is back after " + duration(nowMillis - beganMillis);
    }

    /**
     * Describes what the node has received while catching up. The text gives no number for
     * anti-entropy, because its counter misses the keys that peers push, and counts a key twice if
     * it is pulled from two peers.
     */
    String describeCatchUp(ClusterSnapshot cluster, NodeSnapshot node, long endMillis) {
        String took = "has caught up in " + duration(endMillis - backMillis);
        if (empty) {
            return took
                    + ": it got "
                    + DisplayFormat.count(node.report().store().liveKeys(), "key");
        }
        long hints = hintsGot(cluster, node);
        List<String> got = new ArrayList<>();
        if (hints > 0) {
            got.add(DisplayFormat.count(hints, "hint"));
        }
        if (node.report().antiEntropy().totalPulled() > (isSameProcess(node) ? pulledBefore : 0)) {
            got.add("repairs by anti-entropy");
        }
        return took + (got.isEmpty() ? "" : ": it got " + DisplayFormat.list(got));
    }

    /** Formats a duration as at least one second, because snapshots are a second apart. */
    private static String duration(long millis) {
        long seconds = Math.max(1, Math.round(millis / 1000.0));
        return seconds < 300 ? seconds + " s" : DisplayFormat.duration(millis);
    }
}
