package dev.minidynamo.teaching.replay.merge;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;

import java.util.List;

/**
 * Everything that is known about the last minutes of a cluster. Times are in microseconds since
 * 1970. Those of {@code events} and readings are by the clock of the reader.
 *
 * @param processes the notes of each process. A restarted node has several processes
 */
public record CollectedReplayNotes(List<Notes> processes, List<Event> events) {

    /** The notes of one process of a node, in their order. */
    public record Notes(
            NodeId node,
            long process,
            List<ReplayNotePage.Entry> entries,
            List<Reading> readings) {}

    /** One request for notes: when it was sent, answered by the clock of the node, and finished. */
    public record Reading(long askedMicros, long nodeMicros, long answeredMicros) {}

    /** The state of a node's process has changed. */
    public record Event(long micros, NodeId node, State state) {}

    public enum State {
        STARTING,
        UP,
        PAUSED,
        KILLED,
        CRASHED,
        STOPPED,
        /** The node does not answer, and no agent says why, for example if its machine is down. */
        SILENT;

        /** Whether the process has ended, as far as is known. */
        public boolean isDown() {
            return this != STARTING && this != UP && this != PAUSED;
        }
    }
}
