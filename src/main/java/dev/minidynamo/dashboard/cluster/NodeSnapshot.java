package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.client.Json;
import dev.minidynamo.client.NodeReport;
import dev.minidynamo.dashboard.process.NodeProcessView;

/** The state of one node at one moment, and the time since which it is in this condition. */
public record NodeSnapshot(NodeProcessView view, Condition condition, long sinceMillis, Told told) {

    /**
     * The last report of a node, and whether it still answers. {@code atMillis} is the time of the
     * report, or 0 if there is none.
     */
    public record Told(NodeReport report, long atMillis, boolean answering) {
        private static final String EMPTY =
                """
                {"synchronised": true, "ringFingerprint": "", "clock": {}, "links": {}, "events": [],
                 "store": {"log": {}, "snapshot": {}}, "hints": {"targets": []},
                 "antiEntropy": {"enabled": true, "peers": []}, "peers": {"peers": []},
                 "coordinator": {"readLatency": {}, "writeLatency": {}}}
                """;

        public static final Told NOTHING =
                new Told(Json.MAPPER.readValue(EMPTY, NodeReport.class), 0, false);
    }

    public String id() {
        return view.id().value();
    }

    public NodeReport report() {
        return told.report();
    }

    public boolean answering() {
        return told.answering();
    }

    /** Returns how long the process had run at its last report. */
    public long uptimeMillis() {
        return report().clock().wallMillis() - report().startedMillis();
    }

    /** Whether anti-entropy is on, and has run since the node started. */
    boolean compares() {
        return report().antiEntropy().enabled() && report().antiEntropy().lastRunMillis() > 0;
    }

    /** Whether the node serves reads and writes. */
    public boolean healthy() {
        return condition == Condition.UP;
    }

    /** Whether the node serves reads, which need no space on the disk. */
    public boolean reads() {
        return healthy() || condition == Condition.DISK_FULL;
    }
}
