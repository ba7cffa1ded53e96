package dev.minidynamo.teaching.recording;

import java.util.List;

/**
 * The visible state of one node at one moment.
 *
 * @param condition up, starting, paused, down or absent
 * @param copies for each key, the number of the version that the node holds, or {@link #NOTHING}
 * @param disk "syncing" while a client waits and a log is written or synced; "unsynced" if nodes
 *     sync at intervals and some data is not synced yet; otherwise empty
 * @param clockMillis how far the node's wall clock is ahead of the correct time; negative if it is
 *     behind
 */
public record RecordedNodeState(
        String condition,
        List<Integer> copies,
        List<Hint> hints,
        String disk,
        long clockMillis,
        List<Integer> cutOff,
        List<PeerView> beliefs) {

    public static final int NOTHING = -1;

    public static final RecordedNodeState ABSENT =
            new RecordedNodeState("absent", List.of(), List.of(), "", 0, List.of(), List.of());

    public record Hint(int key, int target, int version) {}

    /**
     * Returns the number of the version that the node holds. Returns {@link #NOTHING} for a key
     * that was added to the recording after this state.
     */
    public int copyOf(int key) {
        return key < copies.size() ? copies.get(key) : NOTHING;
    }

    /**
     * The state of another node according to this node's failure detector.
     *
     * @param word up, suspect or down; empty for the node itself and for nodes that it does not
     *     know
     * @param suspicion the value phi, which grows while that node is silent, rounded down to a
     *     multiple of 0.5, at most 4
     */
    public record PeerView(String word, double suspicion) {}

    /**
     * Returns this state for a node that is down or still starting. Copies and hints remain,
     * because they are on its disk.
     */
    public RecordedNodeState without(String newCondition) {
        return new RecordedNodeState(
                newCondition, copies, hints, "", clockMillis, cutOff, List.of());
    }
}
