package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.context.ClusterStart;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.identity.ClusterIdentity;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Keeps empty nodes from taking the silence of a member for the first start of a cluster (P5). An
 * empty node that knows of no agreed ring does not catch up until every member has answered, and
 * the cluster has its id. No time limit replaces an answer.
 *
 * <p>Example: n1 holds all keys, and {@code nodes.json} adds n2 and n3, which start first. If they
 * trusted each other, they would report the keys of n1 as missing, and a write with {@code
 * If-None-Match: *} would overwrite them.
 */
final class FoundingCheck implements ClusterStart {

    private final NodeId self;
    private final Ring ring;
    private final FailureDetector failureDetector;
    private final WalStore store;
    private final NodeStateTracker node;
    private final ClusterIdentity identity;
    private final PurgeHorizon horizon;
    private final Membership ringAtStart;
    private boolean underWay;

    FoundingCheck(
            NodeContext nodeContext,
            WalStore store,
            PurgeHorizon horizon,
            NodeStateTracker node,
            ClusterIdentity identity) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.failureDetector = nodeContext.failureDetector();
        this.store = store;
        this.node = node;
        this.identity = identity;
        this.horizon = horizon;
        this.ringAtStart = ring.members().agreed();
        this.underWay = knowsNoCluster();
    }

    /** Whether this node has started empty, and knows of no agreed ring. */
    boolean knowsNoCluster() {
        return node.state() == NodeState.BLANK && ring.members().epoch() < 0;
    }

    /** Whether this node must not begin to catch up yet. */
    boolean isWaiting() {
        return identity.isWaiting()
                || (knowsNoCluster() && (identity.id() == null || !silentMembers().isEmpty()));
    }

    /** Lets the node get its id, and saves the id once the folder belongs to that cluster. */
    void proceed() {
        identity.update();
        underWay = underWay && !haveAllCaughtUp();
    }

    /** Records that the folder is now a full member of its cluster. */
    void saveIdentity() {
        identity.save();
        store.files().clusterId().markChecked();
    }

    /**
     * Whether this node has caught up, or has taken over anything that it would carry to another
     * cluster if it changed its id: data, a ring with other members or settings, or a removal of
     * tombstones. Before it knows a ring, its data comes only from its own clients.
     */
    boolean isBoundToCluster() {
        return node.isCaughtUp()
                || (ring.members().epoch() >= 0 && !store.queries().isEmpty())
                || !ring.members().agreed().equals(ringAtStart)
                || horizon.highest().removed() > 0
                || horizon.doubtedRemoval() > 0;
    }

    private boolean haveAllCaughtUp() {
        return ring.nodes().stream()
                .filter(failureDetector::isUp)
                .allMatch(failureDetector::mayAnswer);
    }

    private List<NodeId> silentMembers() {
        return ring.peersOf(self).stream()
                .filter(peer -> !failureDetector.peer(peer).hasAnsweredHeartbeat())
                .toList();
    }

    @Override
    public boolean isUnderWay() {
        return underWay;
    }

    @Override
    public @Nullable Obstacle refusal() {
        return identity.obstacle();
    }

    @Override
    public @Nullable Obstacle obstacle() {
        if (!isWaiting()) {
            return null;
        }
        if (identity.isWaiting()) {
            return identity.obstacle();
        }
        List<NodeId> missing =
                ring.peersOf(self).stream()
                        .filter(peer ->
                                !failureDetector.isUp(peer) || silentMembers().contains(peer))
                        .toList();
        List<NodeId> refusing =
                missing.stream()
                        .filter(peer -> failureDetector.liveness(peer) == Liveness.UP)
                        .toList();
        if (!refusing.isEmpty()) {
            return new Obstacle(
                    "this node is not accepted by " + NodeId.list(refusing) + " yet",
                    "check that all nodes have the same nodes.json and the same secret");
        }
        return switch (missing.size()) {
            case 0 ->
                    new Obstacle(
                            identity.founder() + " has not heard from every member yet",
                            "check that it can reach all of them");
            case 1 ->
                    new Obstacle(
                            missing.getFirst() + " has not answered yet, and may hold data",
                            "start it if it is stopped, or else check the network; give it an empty"
                                    + " folder only if its data is lost");
            default ->
                    new Obstacle(
                            NodeId.list(missing) + " have not answered yet, and may hold data",
                            "start those that are stopped, and check the network to the others;"
                                    + " give a node an empty folder only if its data is lost");
        };
    }
}
