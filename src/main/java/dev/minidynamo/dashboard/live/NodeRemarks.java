package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The short lines about a node below its name. */
record NodeRemarks(ClusterSnapshot snapshot, NodeSnapshot node) {

    String detail() {
        return detailWith(remark());
    }

    String detailBesideBars() {
        return detailWith(remarkBesideBars());
    }

    /** Returns the short line below a node's name: its progress, or else the age of its fault. */
    private String detailWith(String remark) {
        if (node.healthy() && snapshot.warnings().versionDifference() != null) {
            return joined("runs " + version(node.report()), remark);
        }
        return node.healthy() || (!remark.isEmpty() && remark.equals(transferProgress()))
                ? remark
                : joined(ageOfCondition(), remark);
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }

    private String ageOfCondition() {
        return "for " + DisplayFormat.duration(snapshot.atMillis() - node.sinceMillis());
    }

    private String remark() {
        boolean waits = node.healthy() && !node.awaited().isEmpty();
        if (!node.view().note().isEmpty() && !waits) {
            return node.view().note();
        }
        if (node.condition() == NodeCondition.DOWN) {
            return node.view().state().word();
        }
        if (node.condition() == NodeCondition.DISK_FULL) {
            return "reads only";
        }
        String progress = transferProgress();
        if (!progress.isEmpty()) {
            return progress;
        }
        if (node.view().controllable() && !node.view().pausable()) {
            return "cannot be paused, because its system has no SIGSTOP";
        }
        return "";
    }

    /** Omits the estimated progress, because the page Keys shows the exact one. */
    private String remarkBesideBars() {
        String remark = remark();
        return remark.equals(percentCaughtUp()) ? "" : remark;
    }

    static String version(NodeReport node) {
        return Objects.toString(node.build(), "unknown");
    }

    /**
     * Returns the progress of a node that receives or hands over data, or an empty text if all its
     * data has moved.
     */
    private String transferProgress() {
        Ring ring = snapshot.ring();
        NodeId id = node.view().id();
        if (id.equals(ring.members().leaving())) {
            long left = node.report().antiEntropy().strays();
            return "leaving, "
                    + DisplayFormat.number(left)
                    + (left == 1 ? " copy" : " copies")
                    + " left to hand over";
        }
        if (!node.awaited().isEmpty()) {
            return "waits for " + DisplayFormat.list(node.awaited());
        }
        return percentCaughtUp();
    }

    private String percentCaughtUp() {
        return snapshot.isCatchingUp(node) ? snapshot.lagOf(node).progress() : "";
    }

    String asOf() {
        if (node.answering()) {
            return "";
        }
        return node.lastReport().atMillis() == 0
                ? "has not answered yet"
                : "as of " + DisplayFormat.ago(node.lastReport().atMillis(), snapshot.atMillis());
    }
}
