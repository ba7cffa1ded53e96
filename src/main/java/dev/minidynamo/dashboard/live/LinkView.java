package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;

/**
 * The link between two nodes.
 *
 * @param state "ok", "cut" or "slow"
 * @param fault describes its fault; empty if it has none
 */
public record LinkView(RingGeometry.Node a, RingGeometry.Node b, String state, String fault) {

    static LinkView of(ClusterSnapshot snapshot, RingGeometry.Line line) {
        String a = line.a().id();
        String b = line.b().id();
        for (ClusterSnapshot.Link link : snapshot.links()) {
            if (link.joins(a, b)) {
                NodeReport.Link fault = link.fault();
                String slow =
                        "slow: +" + fault.delayMillis() + " ms, " + fault.lossPercent() + " % lost";
                String end =
                        ", ends in "
                                + DisplayFormat.duration(link.untilMillis() - snapshot.atMillis());
                return new LinkView(
                        line.a(),
                        line.b(),
                        fault.drop() ? "cut" : "slow",
                        (fault.drop() ? "cut" : slow) + end);
            }
        }
        return new LinkView(line.a(), line.b(), "ok", "");
    }

    /** Returns its line as an SVG path. */
    public String path() {
        return new RingGeometry.Line(a, b).path();
    }

    /** Returns the SVG transform to the middle of its line. */
    public String middle() {
        return "translate(" + new RingGeometry.Line(a, b).middle() + ")";
    }
}
