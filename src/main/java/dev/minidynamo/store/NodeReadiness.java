package dev.minidynamo.store;

import dev.minidynamo.store.context.ClusterStart;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.identity.ClusterIdentity;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.ring.Ring;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Says what a node waits for before clients should use it. A rolling restart stops the next node as
 * soon as this one is ready.
 *
 * <p>The node's own state always counts, whichever peers are down. The peers count only until the
 * node is ready for the first time. If they fail later, no other node could serve its clients
 * better.
 */
final class NodeReadiness {

    /** What a peer's messages show about its view of this process. */
    private enum Contact {
        /** A heartbeat has arrived, so the peer has the right address. */
        HEARTBEAT,
        /** The peer has gone on with its ring or the next heartbeat, so it has had a reply. */
        COUNTED_AS_UP
    }

    private final NodeId self;
    private final Ring ring;
    private final FailureDetector failureDetector;
    private final CatchUpManager catchUp;
    private final Map<NodeId, Contact> contacts = new TreeMap<>();

    /** Whether the node has been ready since its start, and since its folder was last outdated. */
    private boolean wasReady;

    NodeReadiness(NodeContext nodeContext, CatchUpManager catchUp) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.failureDetector = nodeContext.failureDetector();
        this.catchUp = catchUp;
    }

    /** Records the requests of a peer of this cluster. */
    void observe(RequestBatch batch) {
        NodeId peer = batch.header().sender();
        if (wasReady || !ring.contains(peer)) {
            return;
        }
        for (RequestBatch.Item item : batch.items()) {
            if (contacts.containsKey(peer) && item.request().isGossip()) {
                contacts.put(peer, Contact.COUNTED_AS_UP);
            } else if (item.request() instanceof Request.Ping) {
                contacts.put(peer, Contact.HEARTBEAT);
                return;
            }
        }
    }

    /** Returns what the node waits for; an empty text if it is ready. */
    String check() {
        ClusterIdentity identity = catchUp.clusterIdentity();
        if (identity.isOutnumbered() || (identity.id() == null && !identity.problem().isEmpty())) {
            return identity.problem();
        }
        ClusterStart.Obstacle refusal = catchUp.clusterStart().refusal();
        if (refusal != null) {
            return refusal.sentence();
        }
        String whyToFill = whyToFill();
        if (!whyToFill.isEmpty()) {
            wasReady = false;
            ClusterStart.Obstacle obstacle = catchUp.clusterStart().obstacle();
            return obstacle == null ? catchingUp(whyToFill) : obstacle.sentence();
        }
        if (!catchUp.readEligibility().allows(/* sloppy= */ true)) {
            return "The node is asking its peers whether its data folder is current.";
        }
        if (wasReady) {
            // A change of the ring can give all members keys to copy at once.
            return "";
        }
        if (catchUp.pendingPartitions() > 0) {
            return catchingUp("The node lacks some of its keys");
        }
        String ofPeers = obstacleAmongPeers();
        // A node that waits to join has nothing to copy yet.
        wasReady = ofPeers.isEmpty() && ring.contains(self);
        return ofPeers;
    }

    ClusterStanding standing() {
        if (catchUp.clusterIdentity().isOutnumbered()) {
            return ClusterStanding.OTHER_CLUSTER;
        }
        return catchUp.clusterStart().obstacle() == null || catchUp.clusterIdentity().isWaiting()
                ? ClusterStanding.USUAL
                : ClusterStanding.FIRST_START;
    }

    private String whyToFill() {
        return switch (catchUp.readEligibility()) {
            case BLANK -> "The node has started empty";
            case AWAY -> "The data folder is outdated";
            case DAMAGED -> "The log is damaged";
            default -> "";
        };
    }

    private String catchingUp(String why) {
        if (!catchUp.awaitedToSwitch().isEmpty()) {
            return why
                    + ". It cannot catch up while these members use another address for it: "
                    + NodeId.list(catchUp.awaitedToSwitch())
                    + ".";
        }
        List<NodeId> down = catchUp.waitsFor();
        return why
                + ", and has to catch up."
                + (down.isEmpty() ? "" : " It waits for " + NodeId.list(down) + ".");
    }

    /**
     * A peer that runs may still look for this node at the address of its last process, as with the
     * DNS of Kubernetes. That peer would lose its quorum when the next node stops.
     */
    private String obstacleAmongPeers() {
        List<NodeId> peers = ring.peersOf(self);
        List<NodeId> awaited = peers.stream().filter(this::isAwaited).toList();
        List<NodeId> unaware =
                awaited.stream()
                        .filter(peer -> contacts.get(peer) != Contact.COUNTED_AS_UP)
                        .toList();
        if (!unaware.isEmpty()) {
            return "The node is not yet counted as up by " + NodeId.list(unaware) + ".";
        }
        // Without one of the members, R nodes might never answer reads.
        long readers = ring.nodes().stream().filter(failureDetector::mayAnswer).count();
        return awaited.equals(peers) && readers < ring.members().config().r()
                ? "Fewer than R nodes have caught up, so reads would fail."
                : "";
    }

    /** Whether a peer is neither down, nor refuses this node because of its ring. */
    private boolean isAwaited(NodeId peer) {
        long theirRing = failureDetector.peer(peer).ringFingerprint();
        return failureDetector.isUp(peer) && (theirRing == 0 || theirRing == ring.fingerprint());
    }
}
