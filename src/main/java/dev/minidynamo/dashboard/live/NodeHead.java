package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.NodeLag;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.process.ProcessState;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The name, condition and buttons of a node, as all pages show them.
 *
 * @param place its disc and its arcs on the ring
 * @param word its condition, or the action in progress, such as "killing…"
 * @param detailBesideBars the detail without the estimated progress, for the page Keys, whose bars
 *     show the exact progress
 * @param asOf the age of its last report, if it does not answer
 * @param side the number of its side of a split, from 1; 0 if it is on no side
 * @param divided whether the node in the previous column is on another side of the split
 * @param awaited the SVG dash pattern that marks the arcs of the ring whose data it has not
 *     received yet
 */
public record NodeHead(
        RingGeometry.Node place,
        String condition,
        boolean catchingUp,
        String word,
        String detail,
        String detailBesideBars,
        String asOf,
        boolean stale,
        int side,
        boolean divided,
        String awaited,
        Controls controls) {

    /** Which buttons are enabled. */
    public record Controls(
            boolean kill, boolean pause, boolean resume, boolean restart, boolean remove) {

        static Controls of(ClusterSnapshot snapshot, NodeSnapshot node, boolean busy) {
            ProcessState state = node.view().state();
            boolean controllable = !busy && node.view().controllable();
            return new Controls(
                    controllable && state.running(),
                    controllable && node.view().pausable() && state == ProcessState.UP,
                    controllable && state == ProcessState.PAUSED,
                    controllable && state != ProcessState.STARTING,
                    !busy && snapshot.ring().members().staying().contains(node.view().id()));
        }
    }

    static List<NodeHead> all(
            ClusterSnapshot snapshot, RingGeometry ring, Map<String, String> actionsInProgress) {
        Optional<NetworkSplit> split = NetworkSplit.of(snapshot);
        List<NodeHead> heads = new ArrayList<>();
        int previousSide = 0;
        for (NodeSnapshot node : snapshot.nodes()) {
            String action = actionsInProgress.getOrDefault(node.id(), "");
            boolean catchingUp = snapshot.isCatchingUp(node);
            String word = catchingUp ? NodeLag.CATCHING_UP : snapshot.wordFor(node);
            int side = split.map(sides -> sides.sideOf(node.id())).orElse(0);
            NodeRemarks remarks = new NodeRemarks(snapshot, node);
            heads.add(
                    new NodeHead(
                            ring.node(node.id()),
                            node.condition().key(),
                            catchingUp,
                            action.isEmpty() ? word : action,
                            remarks.detail(),
                            remarks.detailBesideBars(),
                            remarks.asOf(),
                            !node.answering(),
                            side,
                            side != 0 && previousSide != 0 && side != previousSide,
                            RingGeometry.awaited(snapshot.ring(), node),
                            Controls.of(snapshot, node, !action.isEmpty())));
            previousSide = side == 0 ? previousSide : side;
        }
        return heads;
    }

    public String id() {
        return place.id();
    }

    public String icon() {
        return catchingUp ? "#icon-catching-up" : "#icon-" + condition;
    }

    public String sideName() {
        return side == 0 ? "" : "side " + side;
    }
}
