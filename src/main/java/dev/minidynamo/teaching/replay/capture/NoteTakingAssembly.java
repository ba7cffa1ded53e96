package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.coordinator.CoordinatorPorts;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.merkle.RepairStoreAndPeerAccess;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Builds a node that takes notes. The parts of the node do not know about it: the notes are taken
 * around its transport, its request handler and its coordinator.
 */
public final class NoteTakingAssembly extends NodeAssembly {

    private static final long LOOK_MILLIS = 50;

    private final NodeOptions options;
    private final NodeEnvironment ports;
    private final ReplayNoteBuffer buffer;
    private final Supplier<List<Note.Fault>> faults;

    /** Null at first, so that a new process notes that its links have no faults yet. */
    private @Nullable List<Note.Fault> lastFaults;

    private long lastRing;

    /** Set when the node is built, before the methods that use it are called. */
    @SuppressWarnings("NullAway.Init")
    private RepairStoreAndPeerAccess own;

    /**
     * Creates the assembly of a node.
     *
     * @param faults returns the faults that are now injected into the node's links
     */
    public NoteTakingAssembly(
            NodeOptions options,
            NodeEnvironment ports,
            ReplayNoteBuffer buffer,
            Supplier<List<Note.Fault>> faults) {
        super(options, ports.withRemote(new MessageNoteTaker(buffer).sending(ports.remote())));
        this.options = options;
        this.ports = ports;
        this.buffer = buffer;
        this.faults = faults;
    }

    @Override
    protected AntiEntropyScheduler antiEntropy(RepairStoreAndPeerAccess node, HintManager hints) {
        own = node;
        node.failureDetector()
                .onChange((peer, liveness) ->
                        buffer.add(
                                new Note.Believes(peer, liveness.name().toLowerCase(Locale.ROOT))));
        return super.antiEntropy(node, hints);
    }

    @Override
    protected QuorumCoordinator coordinator(QuorumCoordinator real, CoordinatorPorts ports) {
        return new NoteTakingCoordinator(
                own, ports, options.coordinator(), buffer, this::lookAround);
    }

    @Override
    protected RequestHandler handler(RequestHandler real, WalStore store, HintManager hints) {
        CopyNoteTaker copies = new CopyNoteTaker(buffer, store, hints);
        copies.lookAtHints();
        lookAround();
        ports.scheduler()
                .every(
                        LOOK_MILLIS,
                        () -> {
                            copies.lookAgain();
                            lookAround();
                            buffer.relax();
                        });
        return new MessageNoteTaker(buffer).handling(options.self(), real, copies);
    }

    /** Notes a changed ring and changed faults of links. */
    private void lookAround() {
        Ring ring = own.ring();
        if (ring.fingerprint() != lastRing) {
            lastRing = ring.fingerprint();
            buffer.add(new Note.Uses(ring.members()));
        }
        List<Note.Fault> now = faults.get();
        if (!now.equals(lastFaults)) {
            lastFaults = now;
            buffer.add(new Note.Links(now));
        }
    }
}
