package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.storage.SetAsideStatus;

import java.util.ArrayList;
import java.util.List;

/**
 * The cells of one node in the rows "Keys", "Hints" and "Disk".
 *
 * @param stale whether the node does not answer, so that these are its last figures
 * @param problem why the node's copies cannot be shown although it answers, or an empty text
 * @param waiting says how many hints wait for this node; empty if there are none, or if it answers
 *     and keeps hints itself
 * @param note says that the node keeps no hints, or has received some, or an empty text
 */
public record HintsAndDiskColumn(
        String node,
        boolean stale,
        KeyShare share,
        String problem,
        List<KeptHints> kept,
        String waiting,
        String note,
        LogUsageChart disk) {

    /** The hints that the node keeps for one target, and the age of the oldest. */
    public record KeptHints(String target, String count, String oldest) {}

    static List<HintsAndDiskColumn> all(ClusterSnapshot snapshot) {
        long sliceBytes = LogUsageChart.sliceBytes(snapshot.copies());
        return snapshot.nodes().stream().map(node -> of(snapshot, node, sliceBytes)).toList();
    }

    private static HintsAndDiskColumn of(
            ClusterSnapshot snapshot, NodeSnapshot node, long sliceBytes) {
        LatestNodeCopiesReport copies = snapshot.copies().of(node.view().id());
        long silentMillis =
                node.answering() ? 0 : snapshot.atMillis() - node.lastReport().atMillis();
        List<KeptHints> kept =
                node.report().hints().targets().stream()
                        .filter(target -> target.count() > 0)
                        .map(target -> kept(target, silentMillis))
                        .toList();
        String waiting = node.answering() && !kept.isEmpty() ? "" : waiting(snapshot, node);
        return new HintsAndDiskColumn(
                node.id(),
                !node.answering(),
                KeyShare.of(snapshot, node),
                node.answering() ? problem(snapshot, copies) : "",
                kept,
                waiting,
                note(node, copies, kept.isEmpty() && waiting.isEmpty()),
                withSetAside(LogUsageChart.of(node, copies.report(), sliceBytes), node));
    }

    private static LogUsageChart withSetAside(LogUsageChart disk, NodeSnapshot node) {
        SetAsideStatus setAside = node.report().store().setAside();
        if (setAside.values() == 0) {
            return disk;
        }
        List<String> problems = new ArrayList<>(disk.problems());
        problems.add(setAside.notice());
        return new LogUsageChart(
                disk.paths(),
                disk.size(),
                disk.replay(),
                disk.start(),
                disk.justStarted(),
                problems);
    }

    private static KeptHints kept(HintStatus.Target target, long silentMillis) {
        return new KeptHints(
                target.target().value(),
                DisplayFormat.number(target.count()),
                DisplayFormat.duration(target.oldestAgeMillis() + silentMillis));
    }

    private static String waiting(ClusterSnapshot snapshot, NodeSnapshot node) {
        long count = snapshot.hintsFor(node.id());
        if (count == 0) {
            return "";
        }
        return "%s %s for it on %s"
                .formatted(
                        DisplayFormat.number(count),
                        count == 1 ? "waits" : "wait",
                        DisplayFormat.list(snapshot.keepersFor(node.id())));
    }

    private static String note(NodeSnapshot node, LatestNodeCopiesReport copies, boolean none) {
        LocalCopiesReport report = copies.report();
        if (node.lastReport().atMillis() == 0) {
            return none ? "unknown" : "";
        }
        if (node.report().hints().paused()) {
            return "delivery is paused";
        }
        if (!none) {
            return "";
        }
        if (!node.answering()) {
            return "none wait for it";
        }
        return report != null && copies.isCurrent() && report.hintsReceived() > 0
                ? "received " + DisplayFormat.number(report.hintsReceived()) + " since its start"
                : "keeps none";
    }

    private static String problem(ClusterSnapshot snapshot, LatestNodeCopiesReport copies) {
        return switch (copies.status()) {
            case ANSWERED -> "";
            case SILENT ->
                    copies.report() == null
                            ? ""
                            : "last reported its copies "
                                    + DisplayFormat.ago(copies.atMillis(), snapshot.atMillis());
            case UNSUPPORTED -> "has an older version, which does not report its copies";
            case UNAUTHORIZED -> "reports its copies only if this dashboard has its API token";
        };
    }
}
