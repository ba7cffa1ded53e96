package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NetworkSplit;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * What all pages show of one snapshot. All decisions are made here, so that the templates need no
 * logic.
 *
 * @param page a fingerprint that changes whenever the members, the ring or the default mode change
 * @param divide null unless the ring shows a split as a line
 */
public record ClusterView(
        String page,
        HealthView health,
        RingGeometry ring,
        List<NodeHead> heads,
        List<NodeFigures> figures,
        List<LinkView> links,
        @Nullable RingDivide divide) {

    /** Creates the view for a dashboard whose traffic is off. */
    public static ClusterView of(ClusterSnapshot snapshot, Map<String, String> actionsInProgress) {
        return of(snapshot, actionsInProgress, TrafficView.NEVER_ON);
    }

    /**
     * Creates the view. {@code actionsInProgress} maps each node on which an action is running to a
     * text such as "killing…".
     */
    public static ClusterView of(
            ClusterSnapshot snapshot, Map<String, String> actionsInProgress, TrafficView traffic) {
        long page =
                snapshot.ring().fingerprint()
                        + snapshot.shown().hashCode()
                        + snapshot.mode().hashCode();
        RingGeometry ring = RingGeometry.of(snapshot.shown(), snapshot.ring());
        return new ClusterView(
                Long.toHexString(page),
                HealthView.of(snapshot, traffic.unusual()),
                ring,
                NodeHead.all(snapshot, ring, actionsInProgress),
                snapshot.nodes().stream().map(node -> NodeFigures.of(snapshot, node)).toList(),
                ring.lines().stream().map(line -> LinkView.of(snapshot, line)).toList(),
                NetworkSplit.of(snapshot)
                        .flatMap(split -> RingDivide.of(split, ring))
                        .orElse(null));
    }

    /** Returns the head of a node; throws if the page does not show it. */
    public NodeHead head(String id) {
        return heads.stream().filter(head -> head.id().equals(id)).findFirst().orElseThrow();
    }
}
