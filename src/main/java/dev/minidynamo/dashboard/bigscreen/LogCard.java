package dev.minidynamo.dashboard.bigscreen;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.storage.wal.LogSpaceMap;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * A node's log on its card, as a bar. The bars of all nodes have the same scale, on which the
 * longest log has 100 percent.
 *
 * @param snapshotPercent the part of the log that a snapshot covers
 * @param replayPercent the part after the snapshot, which the node replays when it starts
 * @param records describes both parts; empty if the node has not reported its log
 */
public record LogCard(long snapshotPercent, long replayPercent, String records) {

    static LogCard of(ClusterSnapshot cluster, NodeSnapshot node) {
        LogSpaceMap log = logOf(cluster, node);
        if (log == null) {
            return new LogCard(0, 0, "");
        }
        long longest =
                cluster.nodes().stream()
                        .map(other -> logOf(cluster, other))
                        .filter(Objects::nonNull)
                        .mapToLong(LogSpaceMap::records)
                        .reduce(1, Math::max);
        boolean hasSnapshot = log.snapshotBytes() != null;
        long toReplay = hasSnapshot ? log.replayRecords() : log.records();
        // A node that no longer answers may have written more after its last report.
        String records =
                (node.answering() ? "" : "at least ") + DisplayFormat.count(toReplay, "record");
        return new LogCard(
                100 * Math.max(0, log.records() - toReplay) / longest,
                Math.ceilDiv(100 * toReplay, longest),
                records + (hasSnapshot ? " after its snapshot" : " in its log"));
    }

    private static @Nullable LogSpaceMap logOf(ClusterSnapshot cluster, NodeSnapshot node) {
        LocalCopiesReport report = cluster.copies().of(node.view().id()).report();
        return report == null ? null : report.log();
    }
}
