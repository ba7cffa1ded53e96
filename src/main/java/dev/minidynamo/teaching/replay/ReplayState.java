package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.teaching.recording.RecordedCondition;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.RecordedNodeState.Hint;
import dev.minidynamo.teaching.recording.RecordedNodeState.PeerView;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The visible state of all nodes at the present moment of a replay. */
final class ReplayState {

    private static final Map<String, Double> SUSPICIONS = Map.of("suspect", 1.0, "down", 4.0);

    private final List<NodeId> nodes;
    private final List<Key> keys;
    private final RecordedVersionTable versions;
    private final List<ReplayedNode> replayedNodes = new ArrayList<>();

    private final class ReplayedNode {

        private boolean member;
        private CollectedReplayNotes.@Nullable State process;
        private final Integer[] copies = new Integer[keys.size()];
        private final Map<Integer, List<Note.Hint>> hints = new TreeMap<>();
        private List<Integer> cutOff = List.of();
        private final PeerView[] peerViews = new PeerView[nodes.size()];

        ReplayedNode() {
            Arrays.fill(copies, RecordedNodeState.NOTHING);
            Arrays.fill(peerViews, new PeerView("", 0));
        }

        private RecordedCondition condition() {
            return switch (process) {
                case null -> member ? RecordedCondition.UP : RecordedCondition.ABSENT;
                case STARTING -> RecordedCondition.STARTING;
                case UP -> RecordedCondition.UP;
                case PAUSED -> RecordedCondition.PAUSED;
                case KILLED, CRASHED, STOPPED, SILENT ->
                        member ? RecordedCondition.DOWN : RecordedCondition.ABSENT;
            };
        }

        private List<Hint> hints() {
            List<Hint> all = new ArrayList<>();
            hints.forEach((key, kept) -> kept.forEach(hint -> all.add(hint(key, hint))));
            return all;
        }

        private RecordedNodeState state() {
            RecordedCondition condition = condition();
            if (condition == RecordedCondition.ABSENT) {
                return RecordedNodeState.ABSENT;
            }
            boolean running =
                    condition == RecordedCondition.UP || condition == RecordedCondition.PAUSED;
            return RecordedNodeState.of(
                    condition,
                    List.of(copies),
                    hints(),
                    cutOff,
                    running ? List.of(peerViews) : List.of());
        }
    }

    ReplayState(List<NodeId> nodes, List<Key> keys, RecordedVersionTable versions) {
        this.nodes = nodes;
        this.keys = keys;
        this.versions = versions;
        nodes.forEach(_ -> replayedNodes.add(new ReplayedNode()));
    }

    List<RecordedNodeState> states() {
        return replayedNodes.stream().map(ReplayedNode::state).toList();
    }

    private ReplayedNode replayedNode(NodeId node) {
        return replayedNodes.get(nodes.indexOf(node));
    }

    void applyProcessEvent(CollectedReplayNotes.Event event) {
        replayedNode(event.node()).process = event.state();
    }

    /** Forgets what the earlier process of a node thought of the others. */
    void beginsProcess(NodeId node) {
        Arrays.fill(replayedNode(node).peerViews, new PeerView("", 0));
    }

    /**
     * Sets the members of the ring. The state of a node that leaves is cleared, because the
     * dashboard stops observing the node and may never learn that its process has ended.
     */
    void applyRing(Membership members) {
        for (NodeId node : nodes) {
            ReplayedNode replayed = replayedNode(node);
            if (replayed.member && !members.contains(node)) {
                replayed.process = null;
            }
            replayed.member = members.contains(node);
        }
    }

    void applyBelief(NodeId node, Note.Believes belief) {
        if (nodes.contains(belief.peer())) {
            double suspicion = SUSPICIONS.getOrDefault(belief.word(), 0.0);
            replayedNode(node).peerViews[nodes.indexOf(belief.peer())] =
                    new PeerView(belief.word(), suspicion);
        }
    }

    void applyFaults(ReplayLinkChangeFinder.Report report) {
        replayedNode(report.node()).cutOff =
                report.faults().stream()
                        .filter(fault -> fault.cut() && nodes.contains(fault.peer()))
                        .map(fault -> nodes.indexOf(fault.peer()))
                        .toList();
    }

    void setCopy(NodeCopyHistory.Change change) {
        Cell copy = change.copy();
        replayedNode(change.node()).copies[keys.indexOf(change.key())] =
                copy == null ? RecordedNodeState.NOTHING : versions.numberOf(change.key(), copy);
    }

    /** Shows "?" for a copy that no note describes. */
    void setCopyUnknown(NodeId node, Key key) {
        replayedNode(node).copies[keys.indexOf(key)] = versions.numberOf(Siblings.NOTHING);
    }

    void setHints(NodeId node, Key key, List<Note.Hint> hints) {
        replayedNode(node)
                .hints
                .put(
                        keys.indexOf(key),
                        hints.stream().filter(hint -> nodes.contains(hint.target())).toList());
    }

    /** Removes a delivered hint. Does nothing if a note of the keeper has already removed it. */
    void dropHint(NodeId keeper, Key key, NodeId target, Cell delivered) {
        Predicate<Note.Hint> isDelivered =
                hint ->
                        hint.target().equals(target)
                                && hint.version().equals(delivered.version())
                                && (hint.siblings() == null
                                        || NodeCopyHistory.includes(delivered, hint.siblings()));
        replayedNode(keeper)
                .hints
                .computeIfPresent(
                        keys.indexOf(key),
                        (_, hints) -> hints.stream().filter(isDelivered.negate()).toList());
    }

    private Hint hint(int key, Note.Hint hint) {
        int version =
                hint.siblings() == null
                        ? versions.numberOfHint(keys.get(key), hint.version())
                        : versions.numberOf(hint.siblings());
        return new Hint(key, nodes.indexOf(hint.target()), version);
    }
}
