package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.ClusterCopies;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.dashboard.live.Measure.Weight;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.LogSpaceMap;
import dev.minidynamo.store.storage.wal.RecoveryResult;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A node's log, shown as a strip of bars and in figures. Each bar stands for a slice of the log,
 * and its filled part is the share of the slice that is still live. The strips of all nodes have
 * the same scale.
 *
 * @param paths null if the node has not reported where its records lie
 * @param figures none if the node has never reported
 */
public record LogUsageChart(@Nullable Paths paths, List<Measure> figures, List<String> problems) {

    private static final int BAR_PITCH = 6;
    private static final int BAR_WIDTH = 4;
    private static final int TOP = 4;
    private static final int HEIGHT = 16;

    private static final String TO_REPLAY =
            "a restart reads the records after the last snapshot, or all if there is none";

    /** The SVG paths of the strip, in a box of 196 by 26 units. A path may be empty. */
    public record Paths(String bars, String live, String mark, String unsynced) {}

    /**
     * Returns the number of bytes that one bar stands for. It is chosen so that the longest log of
     * any node fits into the strip.
     */
    static long sliceBytes(ClusterCopies copies) {
        return copies.nodes().values().stream()
                .map(LatestNodeCopiesReport::report)
                .filter(Objects::nonNull)
                .mapToLong(report -> report.log().sliceBytes())
                .max()
                .orElse(LogSpaceMap.MIN_SLICE_BYTES);
    }

    static LogUsageChart of(
            NodeSnapshot node, @Nullable LocalCopiesReport report, long sliceBytes) {
        StoreStatus store = node.report().store();
        List<String> problems = problems(store, report);
        if (report == null) {
            List<Measure> figures = List.of(size(store.log().bytes(), "on disk"));
            return new LogUsageChart(
                    null, node.lastReport().atMillis() == 0 ? List.of() : figures, problems);
        }
        LogSpaceMap log = report.log();
        List<Measure> figures = node.answering() ? ofRunning(log) : ofSilent(log, node);
        return new LogUsageChart(paths(log, sliceBytes), figures, problems);
    }

    private static List<Measure> ofRunning(LogSpaceMap log) {
        List<Measure> figures =
                new ArrayList<>(List.of(records(log), size(log.bytes(), "on disk")));
        if (log.snapshotBytes() != null) {
            figures.add(Measure.of(log.replayRecords(), "since snapshot", TO_REPLAY, Weight.MINOR));
        }
        if (log.unsyncedRecords() > 0) {
            figures.add(
                    Measure.of(
                            log.unsyncedRecords(),
                            "unsynced",
                            "records that a power loss would erase",
                            Weight.MINOR));
        }
        return figures;
    }

    /**
     * Returns the figures of a node that no longer answers. The numbers of records are shown as
     * lower bounds, because the node may have written more after its last report.
     */
    private static List<Measure> ofSilent(LogSpaceMap log, NodeSnapshot node) {
        long toReplay = log.snapshotBytes() == null ? log.records() : log.replayRecords();
        Measure records = records(log).orMore();
        Measure size = size(log.bytes(), "still on disk");
        return node.condition() == NodeCondition.DOWN
                ? List.of(
                        records,
                        size,
                        Measure.of(toReplay, "to replay", TO_REPLAY, Weight.NOTABLE).orMore())
                : List.of(records, size);
    }

    private static Measure records(LogSpaceMap log) {
        return Measure.of(
                log.records(),
                log.records() == 1 ? "record" : "records",
                "each write appends a record to the log; a conditional write also appends records"
                        + " for its ballot and proposal",
                Weight.USUAL);
    }

    private static Measure size(long bytes, String label) {
        return new Measure(DisplayFormat.bytes(bytes), label, "the size of the log", Weight.USUAL);
    }

    private static List<String> problems(StoreStatus store, @Nullable LocalCopiesReport report) {
        List<String> problems = new ArrayList<>();
        if (store.log().spaceShort()) {
            problems.add("The disk is full, so writes are refused.");
        }
        if (store.damagedLeaves() > 0) {
            problems.add("Some records are damaged and have not been repaired yet.");
        }
        String error = store.snapshot().lastError();
        if (error != null && !error.isEmpty()) {
            problems.add("The last snapshot failed: " + error);
        }
        if (report != null) {
            RecoveryResult recovery = report.start().recovery();
            if (!recovery.torn().isEmpty()) {
                problems.add("At its start it cut off a half-written end of the log.");
            }
            if (!recovery.damage().isEmpty()) {
                problems.add("At its start it found damaged records in the log.");
            }
        }
        return problems;
    }

    private static Paths paths(LogSpaceMap log, long sliceBytes) {
        long[] live = new long[(int) Math.ceilDiv(log.bytes(), sliceBytes)];
        for (int i = 0; i < log.liveBytes().size(); i++) {
            live[(int) (i * log.sliceBytes() / sliceBytes)] += log.liveBytes().get(i);
        }
        StringBuilder bars = new StringBuilder();
        StringBuilder filled = new StringBuilder();
        for (int i = 0; i < live.length; i++) {
            long bytes = Math.min(sliceBytes, log.bytes() - i * sliceBytes);
            double width = Math.max(1, (double) BAR_WIDTH * bytes / sliceBytes);
            bars.append(bar(i, width, HEIGHT));
            if (live[i] > 0) { // even one live record among millions stays visible
                filled.append(bar(i, width, Math.max(2, (double) HEIGHT * live[i] / bytes)));
            }
        }
        Long snapshot = log.snapshotBytes();
        double synced = x(log.syncedBytes(), sliceBytes);
        double end = Math.max(synced + 2, x(log.bytes(), sliceBytes));
        return new Paths(
                bars.toString(),
                filled.toString(),
                snapshot == null
                        ? ""
                        : String.format(Locale.ROOT, "M%.1f 0V24", x(snapshot, sliceBytes)),
                log.unsyncedRecords() == 0
                        ? ""
                        : String.format(Locale.ROOT, "M%.1f 24H%.1f", synced, end));
    }

    private static double x(long offset, long sliceBytes) {
        return 1 + (double) BAR_PITCH * offset / sliceBytes;
    }

    private static String bar(int slice, double width, double height) {
        return String.format(
                Locale.ROOT,
                "M%d %dh%.1fv-%.1fh-%.1fz",
                2 + slice * BAR_PITCH,
                TOP + HEIGHT,
                width,
                height,
                width);
    }
}
