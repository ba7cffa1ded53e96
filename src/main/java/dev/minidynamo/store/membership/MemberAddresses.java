package dev.minidynamo.store.membership;

import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.ring.Ring;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Compares the addresses in the rings of peers with those of this node. Addresses are no part of a
 * ring's fingerprint, and change when a machine is replaced.
 *
 * <ul>
 *   <li>A member that this node cannot reach is believed about its own address, unless the
 *       operator's {@code nodes.json} gives it one.
 *   <li>This node is <i>bypassed</i> if all peers that answer have another address for it, and send
 *       it no heartbeats. It is then a machine that was replaced, or one that they do not know yet.
 * </ul>
 */
public final class MemberAddresses {

    /** Several heartbeats, in which a member that has restarted at its old address answers. */
    private static final long PATIENCE_MILLIS = 3_000;

    private final NodeId self;
    private final Ring ring;
    private final ClusterConfig file;
    private final FailureDetector failureDetector;
    private final Scheduler scheduler;
    private final BiConsumer<Member, Runnable> save;

    /** The addresses that peers have for this node, if these differ from its own. */
    private final Map<NodeId, String> otherAddresses = new TreeMap<>();

    private NodesFileDifference.Source source = NodesFileDifference.Source.FILE;
    private Consumer<Member> moveListener = _ -> {};

    /**
     * @param save puts a member's new address into the ring, and then runs its second argument
     */
    MemberAddresses(
            NodeId self,
            Ring ring,
            ClusterConfig file,
            FailureDetector failureDetector,
            Scheduler scheduler,
            BiConsumer<Member, Runnable> save) {
        this.self = self;
        this.ring = ring;
        this.file = file;
        this.failureDetector = failureDetector;
        this.scheduler = scheduler;
        this.save = save;
    }

    /** Calls {@code listener} with each member whose address has changed. */
    public void onMove(NodesFileDifference.Source fileSource, Consumer<Member> listener) {
        source = fileSource;
        moveListener = listener;
    }

    /** Records that a peer reaches this node, whatever address it uses. */
    public void onHeartbeat(NodeId peer) {
        otherAddresses.remove(peer);
    }

    /** Compares the ring that a peer has sent. */
    void observe(NodeId peer, Membership theirs) {
        if (Ring.fingerprintOf(theirs) != ring.fingerprint()
                || !ring.contains(peer)
                || !ring.contains(self)) {
            return;
        }
        String ofThisNode = theirs.config().member(self).address();
        otherAddresses.compute(peer, (_, _) -> ofThisNode.equals(ownAddress()) ? null : ofThisNode);
        Member claimed = theirs.config().member(peer);
        boolean listed = source != NodesFileDifference.Source.MEMBERS && file.ids().contains(peer);
        if (!listed && !claimed.address().equals(addressOf(peer))) {
            scheduler.after(PATIENCE_MILLIS, () -> moveIfSilent(claimed));
        }
    }

    private void moveIfSilent(Member claimed) {
        NodeId id = claimed.id();
        if (ring.contains(id)
                && !failureDetector.isUp(id)
                && !claimed.address().equals(addressOf(id))) {
            save.accept(claimed, () -> moveListener.accept(claimed));
        }
    }

    private String addressOf(NodeId member) {
        return ring.members().config().member(member).address();
    }

    private String ownAddress() {
        return file.ids().contains(self) ? file.member(self).address() : addressOf(self);
    }

    /** Returns what the operator has to do if this node is bypassed; otherwise an empty text. */
    public String bypassProblem() {
        List<NodeId> up = ring.peersOf(self).stream().filter(failureDetector::isUp).toList();
        if (up.isEmpty() || !ring.contains(self) || !otherAddresses.keySet().containsAll(up)) {
            return "";
        }
        return "The other members look for "
                + self
                + " at "
                + otherAddresses.get(up.getFirst())
                + ", so this process at "
                + ownAddress()
                + " serves no keys. If that machine has replaced this one, stop this process."
                + " Otherwise, write this address into their nodes.json, and restart them.";
    }
}
