package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeCondition;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.ClusterCopies;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.LogSpaceMap;
import dev.minidynamo.store.storage.wal.RecoveryResult;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A chart of the log of a node as a strip, and in words. Each bar is a slice of the log, filled as
 * far as its records are live. The strips of all nodes have the same scale.
 *
 * @param paths null if the node has not reported where its records lie
 * @param replay says what the restart of a node that is down will do, or how much a running node
 *     has written since its snapshot
 * @param start says what the last start did
 * @param justStarted whether the last start was a moment ago, and found data
 */
public record LogUsageChart(
        @Nullable Paths paths,
        String size,
        String replay,
        String start,
        boolean justStarted,
        List<String> problems) {

    private static final int BAR_PITCH = 6;
    private static final int BAR_WIDTH = 4;
    private static final int TOP = 4;
    private static final int HEIGHT = 16;

    /** Long enough to find the chart after a restart, and to read what was replayed. */
    private static final long JUST_STARTED_MILLIS = 30_000;

    /** The SVG paths of the strip, in a box of 196 by 26 units. A path may be empty. */
    public record Paths(String bars, String live, String mark, String unsynced) {}

    /** Returns the size of a slice with which the longest log fits. */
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
            String size =
                    node.lastReport().atMillis() == 0
                            ? "unknown"
                            : "Log: %s, of which %s are replaced."
                                    .formatted(
                                            DisplayFormat.bytes(store.log().bytes()),
                                            DisplayFormat.bytes(store.deadBytes()));
            return new LogUsageChart(null, size, "", "", false, problems);
        }
        LogSpaceMap log = report.log();
        boolean running = node.answering();
        return new LogUsageChart(
                paths(log, sliceBytes),
                size(log, running),
                replay(log, node.condition() == NodeCondition.DOWN),
                running ? start(report.start()) : "",
                running && report.start().foundData() && node.uptimeMillis() < JUST_STARTED_MILLIS,
                problems);
    }

    /** A node that no longer answers may have written more after its last report. */
    private static String size(LogSpaceMap log, boolean running) {
        if (log.records() == 0) {
            return running ? "The log is empty." : "The log was empty.";
        }
        long dead = Math.max(0, log.records() - log.liveRecords());
        String records =
                "%s (%s), %s replaced"
                        .formatted(
                                DisplayFormat.count(log.records(), "record"),
                                DisplayFormat.bytes(log.bytes()),
                                dead == 0 ? "none" : DisplayFormat.number(dead));
        if (!running) {
            return "At least " + records + ".";
        }
        return log.unsyncedRecords() == 0
                ? records + "."
                : records + ", " + DisplayFormat.number(log.unsyncedRecords()) + " not yet synced.";
    }

    private static String replay(LogSpaceMap log, boolean down) {
        if (log.records() == 0) {
            return "";
        }
        String records = DisplayFormat.count(log.replayRecords(), "record");
        if (!down) {
            return log.snapshotBytes() == null ? "" : records + " since the snapshot.";
        }
        return "The log is still on its disk. A restart "
                + (log.snapshotBytes() == null
                        ? "replays the whole log."
                        : "loads the snapshot and replays at least " + records + ".");
    }

    private static String start(StoreStatus.Start start) {
        Long keys = start.snapshotKeys();
        return !start.foundData()
                ? ""
                : "At its start it %sreplayed %s, in %s ms."
                        .formatted(
                                keys == null
                                        ? ""
                                        : "loaded a snapshot of "
                                                + DisplayFormat.count(keys, "key")
                                                + " and ",
                                DisplayFormat.count(start.recovery().records(), "record"),
                                DisplayFormat.number(start.millis()));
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
