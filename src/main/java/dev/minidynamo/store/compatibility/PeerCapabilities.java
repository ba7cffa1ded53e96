package dev.minidynamo.store.compatibility;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.ConditionSupport;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Knows what each peer can do, from the fields that its release puts into its message headers.
 *
 * <p>Conditional writes need the support of all members, but a member that is down must not block
 * them. So a node saves on disk which members support them. It also believes a peer that reports
 * that all members do. Example: n4 agrees to join, and dies. Only the leader of the join has heard
 * from n4. The message in which the leader sends the new ring to the others also tells them that n4
 * supports conditional writes.
 */
public final class PeerCapabilities {

    private final NodeId self;
    private final Ring ring;
    private final PurgeHorizon horizon;
    private final Set<NodeId> supporters;
    private final Consumer<List<NodeId>> save;

    /**
     * The last header of each node, even of one that has yet to join. It outweighs other reports.
     */
    private final Map<NodeId, BatchHeader> lastHeaders = new TreeMap<>();

    private final Map<NodeId, DeadEntryCost> deadEntryCosts = new TreeMap<>();

    /** The ring for which the headers were last evaluated. */
    private long evaluatedRing;

    public PeerCapabilities(
            NodeId self,
            Ring ring,
            PurgeHorizon horizon,
            List<NodeId> saved,
            Consumer<List<NodeId>> save) {
        this.self = self;
        this.ring = ring;
        this.horizon = horizon;
        this.supporters = new TreeSet<>(saved);
        this.save = save;
        this.evaluatedRing = ring.fingerprint();
    }

    public void observe(BatchHeader header) {
        BatchHeader last = lastHeaders.put(header.sender(), header);
        if (last == null
                || last.conditionSupport() != header.conditionSupport()
                || last.ringFingerprint() != header.ringFingerprint()) {
            evaluate();
        }
    }

    /** Records the cost that a member reports. Only a message on this node's ring counts. */
    public void observeDeadEntryCost(NodeId member, DeadEntryCost cost) {
        deadEntryCosts.put(member, cost);
    }

    public DeadEntryCost deadEntryCostAt(NodeId peer) {
        return deadEntryCosts.getOrDefault(peer, DeadEntryCost.UNKNOWN);
    }

    /** Whether a member is not known to take part in early removals of tombstones. */
    public boolean mayLackEarlyRemoval(NodeId member) {
        return !member.equals(self) && deadEntryCostAt(member) == DeadEntryCost.UNKNOWN;
    }

    /** Whether the last message of a member came from a release without purge horizons. */
    public boolean lacksHorizon(NodeId member) {
        return horizon.hasMessageFrom(member) && horizon.of(member) == null;
    }

    /**
     * Whether a member may run a release without horizons, which cannot read compact contexts.
     * Before its first message, this is assumed if such a release has used this node's folder.
     */
    public boolean mayLackCompactContexts(NodeId member) {
        return horizon.hasMessageFrom(member) ? lacksHorizon(member) : !horizon.own().isKnown();
    }

    /** Returns what this node tells the other members about conditional writes. */
    public ConditionSupport conditionSupport() {
        return unreportedMembers().isEmpty()
                ? ConditionSupport.ALL_MEMBERS
                : ConditionSupport.SENDER;
    }

    /** Whether the last message of a node came from a release without conditional writes. */
    public boolean lacksConditions(NodeId node) {
        BatchHeader last = lastHeaders.get(node);
        return last != null && last.conditionSupport() == ConditionSupport.NONE;
    }

    /**
     * Whether a node is known to understand {@code Request.Turn}. An older release refuses a whole
     * batch that contains such a request.
     */
    public boolean knowsTurns(NodeId node) {
        BatchHeader last = lastHeaders.get(node);
        return node.equals(self) || (last != null && last.knowsTurns());
    }

    /** Returns the members that are not known to support conditional writes. */
    public List<NodeId> unreportedMembers() {
        if (evaluatedRing != ring.fingerprint()) {
            evaluate();
        }
        List<NodeId> unreported = new ArrayList<>();
        for (NodeId member : ring.nodes()) {
            if (!member.equals(self) && !supporters.contains(member)) {
                unreported.add(member);
            }
        }
        return unreported;
    }

    private void evaluate() {
        evaluatedRing = ring.fingerprint();
        boolean vouched = lastHeaders.values().stream().anyMatch(this::vouchesForAll);
        boolean changed = false;
        for (NodeId peer : ring.peersOf(self)) {
            if (lacksConditions(peer)) {
                changed |= supporters.remove(peer);
            } else if (vouched || lastHeaders.containsKey(peer)) {
                changed |= supporters.add(peer);
            }
        }
        if (changed) {
            supporters.retainAll(ring.nodes());
            save.accept(List.copyOf(supporters));
        }
    }

    private boolean vouchesForAll(BatchHeader header) {
        return header.conditionSupport() == ConditionSupport.ALL_MEMBERS
                && header.ringFingerprint() == ring.fingerprint();
    }
}
