package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeRoom;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.storage.StoreStatus;

import java.util.EnumMap;
import java.util.Map;

/**
 * The figures of a node, from its last report.
 *
 * @param stale whether the node does not answer
 */
public record NodeFigures(String node, boolean stale, Map<Figure, String> texts) {

    /** The kinds of figures. Each one is a row of the table. */
    public enum Figure {
        KEYS("keys", "Keys", "keys with a value on this node"),
        TOMBSTONES("tombstones", "Tombstones", "markers of deleted keys"),
        EXPIRED(
                "expired",
                "Expired",
                "values that have expired, and still take memory and disk space"),
        MEMORY(
                "memory",
                "Memory for keys",
                "memory that the index takes, and its limit; beyond it, new keys are refused"),
        FREE_DISK(
                "free-disk",
                "Free disk",
                "free space on the disk that has the data folder, and the size of this disk"),
        SYNC("sync", "Sync p99", "time to sync the log to disk, 99th percentile"),
        SNAPSHOT("snapshot", "Snapshot", "age of the last snapshot of the index"),
        ANTI_ENTROPY("ae", "Anti-entropy", "last comparison with another node"),
        LACKING("divergence", "Keys it lacks", "keys whose last write this node lacks"),
        CLOCK("clock", "Clock", "difference from the clocks of the other nodes"),
        UPTIME("uptime", "Uptime", "time since the process started"),
        VERSION("version", "Version", "version of the program, and the commit of its build");

        /** Its name in the attribute {@code data-figure} of its cells. */
        public final String key;

        public final String label;
        public final String explanation;

        Figure(String key, String label, String explanation) {
            this.key = key;
            this.label = label;
            this.explanation = explanation;
        }
    }

    static NodeFigures of(ClusterSnapshot snapshot, NodeSnapshot node) {
        long reportedAt = node.answering() ? snapshot.atMillis() : node.lastReport().atMillis();
        Map<Figure, String> texts = new EnumMap<>(Figure.class);
        for (Figure figure : Figure.values()) {
            texts.put(
                    figure,
                    reportedAt > 0 ? text(figure, snapshot, node, reportedAt) : DisplayFormat.NONE);
        }
        return new NodeFigures(node.id(), !node.answering(), texts);
    }

    public String text(Figure figure) {
        return texts.getOrDefault(figure, DisplayFormat.NONE);
    }

    private static String text(
            Figure figure, ClusterSnapshot snapshot, NodeSnapshot node, long now) {
        NodeReport report = node.report();
        StoreStatus store = report.store();
        return switch (figure) {
            case KEYS -> DisplayFormat.number(store.liveKeys());
            case TOMBSTONES -> DisplayFormat.number(store.tombstones());
            case EXPIRED -> DisplayFormat.number(store.expired());
            case MEMORY -> NodeRoom.memory(report);
            case FREE_DISK -> NodeRoom.freeDisk(report);
            case SYNC -> DisplayFormat.micros(store.log().syncP99Nanos() / 1000);
            case SNAPSHOT ->
                    store.snapshot().atMillis() == 0 && hasLoadedSnapshot(snapshot, node)
                            ? "before its start"
                            : DisplayFormat.ago(store.snapshot().atMillis(), now);
            case ANTI_ENTROPY -> antiEntropy(report.antiEntropy(), now);
            case LACKING -> lacking(snapshot.lagOf(node));
            case CLOCK -> DisplayFormat.signedMillis(report.clock().offsetMillis());
            case UPTIME -> DisplayFormat.duration(now - report.startedMillis());
            case VERSION -> NodeRemarks.version(report);
        };
    }

    private static String lacking(NodeLag lag) {
        String number = DisplayFormat.number(lag.keys());
        return switch (lag.accuracy()) {
            case EXACT -> number;
            case ESTIMATE -> "about " + number;
            case LOWER_BOUND -> lag.isUnknown() ? "unknown" : "at least " + number;
        };
    }

    private static boolean hasLoadedSnapshot(ClusterSnapshot snapshot, NodeSnapshot node) {
        LocalCopiesReport copies = snapshot.copies().of(node.view().id()).report();
        return copies != null && copies.start().snapshotKeys() != null;
    }

    private static String antiEntropy(AntiEntropyStatus status, long now) {
        if (!status.enabled()) {
            return "paused";
        }
        if (status.lastRunMillis() <= 0) {
            return "not yet";
        }
        return DisplayFormat.ago(status.lastRunMillis(), now)
                + (status.lastPeer() == null ? "" : " with " + status.lastPeer())
                + "; "
                + DisplayFormat.count(status.totalPulled(), "key")
                + " pulled since its start";
    }
}
