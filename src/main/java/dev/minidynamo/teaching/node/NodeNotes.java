package dev.minidynamo.teaching.node;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.LinkFaults;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.NoteTakingAssembly;
import dev.minidynamo.teaching.replay.capture.ReplayNoteBuffer;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The notes that this node takes about its requests and messages, from which the dashboard makes
 * replays. Only nodes with fault injection take notes.
 */
public final class NodeNotes {

    private final LinkFaults faults;
    private final @Nullable ReplayNoteBuffer buffer;

    NodeNotes(LinkFaults faults, Clock clock) {
        long process = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        this.faults = faults;
        this.buffer = faults.enabled() ? new ReplayNoteBuffer(clock, process) : null;
    }

    /** Returns the buffer, or null if the node takes no notes. */
    public @Nullable ReplayNoteBuffer buffer() {
        return buffer;
    }

    /**
     * Returns an assembly that builds a node that takes notes or, if notes are disabled, an
     * ordinary node.
     */
    public NodeAssembly assembly(NodeOptions options, NodeEnvironment environment) {
        return buffer == null
                ? new NodeAssembly(options, environment)
                : new NoteTakingAssembly(options, environment, buffer, this::linkFaults);
    }

    private List<Note.Fault> linkFaults() {
        return faults.inForce().entrySet().stream()
                .map(link ->
                        new Note.Fault(
                                link.getKey(),
                                link.getValue().drop(),
                                link.getValue().delayMillis(),
                                link.getValue().lossPercent()))
                .toList();
    }
}
