package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.NodeStart;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.dashboard.live.Measure.Weight;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.storage.SetAsideStatus;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The cells of one node in the rows "Keys", "Hints" and "Disk".
 *
 * @param stale whether the node does not answer, so that these are its last figures
 * @param problem why the node's copies cannot be shown although it answers, or an empty text
 * @param hints figures about hints other than those in {@code kept}, such as the number that the
 *     node has yet to receive
 * @param note says that delivery is paused, or that nothing is known; usually empty
 * @param loaded what the node has loaded at its start, or an empty text
 * @param justStarted whether that start is recent, in which case the page shows {@code loaded} even
 *     if "All controls" is off
 */
public record HintsAndDiskColumn(
        String node,
        boolean stale,
        KeyBar share,
        String problem,
        List<KeptHints> kept,
        List<Measure> hints,
        String note,
        LogUsageChart disk,
        String loaded,
        boolean justStarted) {

    /** The number of the node's keys, and what the bar beside it shows of its {@link NodeLag}. */
    public record KeyBar(String keys, @Nullable Integer percent, boolean lacksWrites) {
        public boolean isShort() {
            return lacksWrites || (percent != null && percent < 100);
        }
    }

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
                        .filter(target -> target.clientKeys() > 0)
                        .map(target -> kept(target, silentMillis))
                        .toList();
        List<Measure> hints =
                node.answering() && !kept.isEmpty() ? List.of() : figures(snapshot, node, copies);
        return new HintsAndDiskColumn(
                node.id(),
                !node.answering(),
                keyBar(snapshot, node),
                node.answering() ? problem(snapshot, copies) : "",
                kept,
                hints,
                note(node, hints),
                withSetAside(LogUsageChart.of(node, copies.report(), sliceBytes), node),
                NodeStart.of(snapshot, node).map(NodeStart::phrase).orElse(""),
                node.hasJustRecovered());
    }

    private static KeyBar keyBar(ClusterSnapshot snapshot, NodeSnapshot node) {
        if (node.lastReport().atMillis() == 0) {
            return new KeyBar(DisplayFormat.NONE, null, false);
        }
        NodeLag lag = snapshot.lagOf(node);
        return new KeyBar(
                DisplayFormat.number(node.report().store().liveKeys()),
                lag.percent(),
                lag.lacksUncountedWrites());
    }

    private static LogUsageChart withSetAside(LogUsageChart disk, NodeSnapshot node) {
        SetAsideStatus setAside = node.report().store().setAside();
        if (setAside.values() == 0) {
            return disk;
        }
        List<String> problems = new ArrayList<>(disk.problems());
        problems.add(setAside.notice());
        return new LogUsageChart(disk.paths(), disk.figures(), problems);
    }

    private static KeptHints kept(HintStatus.Target target, long silentMillis) {
        return new KeptHints(
                target.target().value(),
                DisplayFormat.number(target.clientKeys()),
                DisplayFormat.duration(target.oldestAgeMillis() + silentMillis));
    }

    private static List<Measure> figures(
            ClusterSnapshot snapshot, NodeSnapshot node, LatestNodeCopiesReport copies) {
        long waiting = snapshot.hintsFor(node.id());
        if (waiting > 0) {
            return waiting(snapshot, node, waiting);
        }
        if (node.lastReport().atMillis() == 0) {
            return List.of();
        }
        if (!node.answering()) {
            return List.of(
                    Measure.of(0, "to receive", "no node keeps a hint for it", Weight.USUAL));
        }
        Measure none = Measure.of(0, "kept", "hints that it keeps for other nodes", Weight.USUAL);
        LocalCopiesReport report = copies.report();
        if (report == null || !copies.isCurrent() || report.hintsReceived() == 0) {
            return List.of(none);
        }
        return List.of(
                none,
                Measure.of(
                        report.hintsReceived(),
                        "received",
                        "hints that it has received since its process started",
                        Weight.USUAL));
    }

    private static List<Measure> waiting(ClusterSnapshot snapshot, NodeSnapshot node, long count) {
        String keepers = DisplayFormat.list(snapshot.keepersFor(node.id()));
        Measure hints =
                Measure.of(
                        count,
                        "to receive",
                        "hints that are kept for it on " + keepers,
                        Weight.NOTABLE);
        long keys = snapshot.copies().keysOfHints(count, node.view().id()::equals);
        if (keys == count) {
            return List.of(hints);
        }
        return List.of(
                hints,
                Measure.of(
                        keys,
                        keys == 1 ? "key" : "keys",
                        "several nodes keep a hint of the same key",
                        Weight.USUAL));
    }

    private static String note(NodeSnapshot node, List<Measure> hints) {
        if (node.lastReport().atMillis() == 0) {
            return hints.isEmpty() ? "unknown" : "";
        }
        return node.report().hints().paused() ? "delivery is paused" : "";
    }

    private static String problem(ClusterSnapshot snapshot, LatestNodeCopiesReport copies) {
        return switch (copies.status()) {
            case ANSWERED -> "";
            case SILENT ->
                    copies.report() == null
                            ? ""
                            : "last reported its copies "
                                    + DisplayFormat.ago(copies.atMillis(), snapshot.atMillis());
            case UNAUTHORIZED ->
                    "reports its copies only if this dashboard has its secret and API token";
        };
    }
}
