package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.LagEstimator;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.Server;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.model.NodeId;

import java.util.List;

/**
 * The state of one node at one moment.
 *
 * @param sinceMillis the time since which it is in this condition
 * @param caughtUpMillis the time at which the node finished catching up after its start; while it
 *     is still catching up, the time of this snapshot
 */
public record NodeSnapshot(
        NodeProcessView view,
        NodeCondition condition,
        long sinceMillis,
        LastReport lastReport,
        long caughtUpMillis) {

    /** How long the pages keep showing how a restarted node has recovered. */
    private static final long JUST_RECOVERED_MILLIS = 30_000;

    /** Creates the snapshot of a node that had nothing to catch up on after its start. */
    public NodeSnapshot(
            NodeProcessView view,
            NodeCondition condition,
            long sinceMillis,
            LastReport lastReport) {
        this(
                view,
                condition,
                sinceMillis,
                lastReport,
                lastReport.atMillis() - lastReport.uptimeMillis());
    }

    /**
     * The last report of a node, and whether it still answers. {@code atMillis} is the time of the
     * report, or 0 if there is none.
     */
    public record LastReport(NodeReport report, long atMillis, boolean answering) {
        private static final String EMPTY =
                """
                {"synchronised": true, "ringFingerprint": "", "clock": {}, "links": {}, "events": [],
                 "notReadyBecause": "", "standing": "USUAL", "problems": [], "nodesFileDifference": "",
                 "store": {"log": {}, "snapshot": {}}, "hints": {"targets": []},
                 "antiEntropy": {"enabled": true, "peers": []}, "peers": {"peers": []},
                 "coordinator": {"readLatency": {}, "writeLatency": {}}}
                """;

        public static final LastReport NOTHING =
                new LastReport(JsonMapping.MAPPER.readValue(EMPTY, NodeReport.class), 0, false);

        long uptimeMillis() {
            return report.clock().wallMillis() - report.startedMillis();
        }
    }

    public String id() {
        return view.id().value();
    }

    public NodeReport report() {
        return lastReport.report();
    }

    public boolean answering() {
        return lastReport.answering();
    }

    /** Returns how long the process had run at its last report. */
    public long uptimeMillis() {
        return lastReport.uptimeMillis();
    }

    /** Whether, at its last report, the node was recovering from its start or had just done so. */
    public boolean hasJustRecovered() {
        return lastReport.atMillis() - caughtUpMillis < JUST_RECOVERED_MILLIS;
    }

    /** Returns the nodes without which this node cannot finish catching up. */
    public List<String> awaited() {
        return report().pending().isEmpty()
                ? List.of()
                : report().waitsFor().stream().map(NodeId::value).toList();
    }

    /** Whether the node reports that its process began with an empty folder. */
    boolean startedEmpty() {
        return report().events().stream().anyMatch(event -> event.kind() == NodeEvent.Kind.BLANK);
    }

    /**
     * Whether the node runs in the folder of another cluster, so that its data means nothing here.
     */
    public boolean isForeign() {
        return answering() && report().hasFolderOfOtherCluster();
    }

    boolean running() {
        return answering() && !condition.stopped();
    }

    LagEstimator.Reported reported() {
        return new LagEstimator.Reported(view.id(), report(), running(), healthy());
    }

    /** Whether the node serves reads and writes. */
    public boolean healthy() {
        return condition == NodeCondition.UP;
    }

    /** Whether the node serves reads, which need no space on the disk. */
    public boolean reads() {
        return healthy() || condition == NodeCondition.DISK_FULL;
    }

    /** Returns the node's name and address, for a {@link KeyClient}. */
    public Server server() {
        return view.server();
    }
}
