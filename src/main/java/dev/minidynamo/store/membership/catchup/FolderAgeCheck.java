package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Finds out from the peers whether this node has started from a snapshot of its disk.
 *
 * <p>A snapshot of a disk looks like the folder after a crash. But the peers remember how much data
 * the node had, because each of its messages said so, and they return that figure with their
 * heartbeats. A backup or a copy of the folder needs no such check, because its files show what it
 * is.
 *
 * <p>The figure adds 12 bytes to each message. A starting node waits until every peer has answered
 * or refuses connections. It waits for at most ten seconds, or three if most peers have answered.
 * After three seconds, it serves sloppy reads in any case.
 *
 * <p>If all nodes restart together, they all forget the figures, and this check finds nothing.
 */
final class FolderAgeCheck {

    /** The time after which a node answers sloppy reads, even if it has not heard all its peers. */
    static final long ASKING_MILLIS = 3_000;

    /**
     * The time for which this node waits for silent peers, once it reaches others. A silent peer
     * may be running, and may be the only one that knows of newer data. If most peers have
     * answered, the node waits only for {@link #ASKING_MILLIS}.
     */
    static final long SILENT_PEER_MILLIS = 10_000;

    private final NodeId self;
    private final Ring ring;
    private final FailureDetector failureDetector;
    private final Clock clock;

    private final RecordCountWatermark watermarkAtStart;
    private final long startedMillis;

    /** The time at which the first peer answered, or null. */
    private @Nullable Long firstAnswerMillis;

    FolderAgeCheck(NodeContext nodeContext, WalStore store) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.failureDetector = nodeContext.failureDetector();
        this.clock = nodeContext.clock();
        this.watermarkAtStart = store.watermark();
        this.startedMillis = clock.monotonicMillis();
    }

    /** Returns what follows from the answers of the peers so far; null if it is too early. */
    NodeState.@Nullable Event poll() {
        long now = clock.monotonicMillis();
        List<NodeId> answered = ring.peersOf(self).stream().filter(this::hasAnswered).toList();
        if (firstAnswerMillis == null && !answered.isEmpty()) {
            firstAnswerMillis = now;
        }
        if (hasPeerSeenMore()) {
            return NodeState.Event.FOLDER_IS_OLD;
        }
        if (haveEnoughAnswered(answered.size(), now)) {
            return NodeState.Event.FOLDER_IS_CURRENT;
        }
        return now - startedMillis >= ASKING_MILLIS ? NodeState.Event.PEERS_ARE_SILENT : null;
    }

    /** Whether a peer has seen this node with more data than it had at its start. */
    boolean hasPeerSeenMore() {
        return ring.peersOf(self).stream().anyMatch(this::hasSeenMore);
    }

    /** A peer that refuses connections does not run, so it remembers nothing. */
    private boolean haveEnoughAnswered(int answered, long nowMillis) {
        if (firstAnswerMillis == null) {
            return ring.peersOf(self).isEmpty();
        }
        long waitMillis =
                2 * answered > ring.peersOf(self).size() ? ASKING_MILLIS : SILENT_PEER_MILLIS;
        return nowMillis - firstAnswerMillis >= waitMillis
                || ring.peersOf(self).stream()
                        .allMatch(peer ->
                                hasAnswered(peer)
                                        || failureDetector.peer(peer).refusesConnections());
    }

    private boolean hasAnswered(NodeId peer) {
        return failureDetector.peer(peer).hasAnsweredHeartbeat();
    }

    private boolean hasSeenMore(NodeId peer) {
        RecordCountWatermark seen = failureDetector.peer(peer).watermarkSeen();
        return seen != null && !watermarkAtStart.covers(seen);
    }
}
