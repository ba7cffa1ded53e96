package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.extensions.conditions.ConditionalWriteCoordinator;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.VersionSource;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Builds a node that takes notes. The parts of the node do not know about it: the notes are taken
 * around its transport, its request handler and its coordinator.
 *
 * <p>Nodes without {@code fault-injection} thus pay nothing for notes. The cost is that a replay
 * lacks what a node does without a message.
 */
public final class NoteTakingAssembly extends NodeAssembly {

    /**
     * How often the node looks for changes that no request has caused, such as a repair in the
     * background. This is precise enough for a viewer, and costs little.
     */
    private static final long POLL_MILLIS = 50;

    private final ReplayNoteBuffer buffer;
    private final MessageNoteTaker messages;

    private long lastRing;

    /**
     * Creates the assembly of a node.
     *
     * @param faults returns the faults that are now injected into the node's links
     */
    public NoteTakingAssembly(
            NodeOptions options,
            NodeEnvironment environment,
            ReplayNoteBuffer buffer,
            Supplier<List<Note.Fault>> faults) {
        this(options, environment, buffer, new MessageNoteTaker(buffer, faults));
    }

    private NoteTakingAssembly(
            NodeOptions options,
            NodeEnvironment environment,
            ReplayNoteBuffer buffer,
            MessageNoteTaker messages) {
        super(options, environment.withRemote(messages.sending(environment.remote())));
        this.buffer = buffer;
        this.messages = messages;
    }

    @Override
    public FailureDetector failureDetector(Ring ring, Transport transport) {
        FailureDetector failureDetector = super.failureDetector(ring, transport);
        failureDetector.onChange((peer, liveness) ->
                buffer.add(new Note.Believes(peer, liveness.name().toLowerCase(Locale.ROOT))));
        return failureDetector;
    }

    @Override
    public QuorumCoordinator quorumCoordinator(
            NodeContext nodeContext, VersionSource versionSource) {
        return requestNotes(nodeContext)
                .around(super.quorumCoordinator(nodeContext, versionSource));
    }

    @Override
    protected ConditionalWriteCoordinator conditionalWriteCoordinator(
            NodeContext nodeContext, QuorumCoordinator coordinator, VersionSource versionSource) {
        return requestNotes(nodeContext)
                .around(super.conditionalWriteCoordinator(nodeContext, coordinator, versionSource));
    }

    private ClientRequestNoteTaker requestNotes(NodeContext nodeContext) {
        return new ClientRequestNoteTaker(
                nodeContext.self(), buffer, () -> noteRingAndFaults(nodeContext.ring()));
    }

    @Override
    protected void onAssembled(Node node) {
        Ring ring = node.ring();
        CopyNoteTaker copies = new CopyNoteTaker(buffer, node.store(), node.hints());
        copies.noteHints();
        noteRingAndFaults(ring);
        environment
                .scheduler()
                .every(
                        POLL_MILLIS,
                        () -> {
                            copies.noteChanges();
                            noteRingAndFaults(ring);
                            buffer.sampleMoreKeys();
                        });
        node.intercept(real -> messages.handling(self, real, copies));
    }

    /** Notes a changed ring and changed faults of links. */
    private void noteRingAndFaults(Ring ring) {
        if (ring.fingerprint() != lastRing) {
            lastRing = ring.fingerprint();
            buffer.add(new Note.Uses(ring.members()));
        }
        messages.noteFaults();
    }
}
