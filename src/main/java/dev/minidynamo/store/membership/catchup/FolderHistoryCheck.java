package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.BackgroundRequests;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.identity.ClusterIdentity;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps a member whose data folder has another history from making the other members drop their
 * data (P1). Such a folder comes from a clone of the cluster that ran by itself, and removed
 * tombstones on its own.
 *
 * <p>Every member records its consent before tombstones are removed. If a member reports a removal
 * to which this node has not consented, the node doubts that member until it has enough {@link
 * RemovalEvidence}. The other way round, a node shuts down if most members doubt it. Otherwise it
 * would serve its own data, and empty nodes would take its side.
 */
public final class FolderHistoryCheck {

    /** The beginning of the reason with which a refused node shuts down. */
    public static final String REFUSED = "The data folder of this node is refused by ";

    /** How often a node asks the members that lack one of its removals whether they doubt it. */
    private static final long ASK_MILLIS = 1_000;

    /** Lets the members hear each other, so that only a lasting doubt shuts a node down. */
    private static final long END_AFTER_MILLIS = 5_000;

    /** A request without an effect. Only a node that doubts the sender refuses it. */
    private static final Request PROBE = new Request.TreeHashes(0, List.of());

    private final NodeId self;
    private final Ring ring;
    private final PurgeHorizon horizon;
    private final NodeStateTracker node;
    private final ClusterIdentity identity;
    private final OutdatedCellDropper dropper;
    private final BackgroundRequests requests;
    private final FailureDetector failureDetector;
    private final Clock clock;
    private final Consumer<String> fatal;

    /** The members that doubt this node, each with the time of its first refusal. */
    private final Map<NodeId, Long> refusedSinceMillis = new TreeMap<>();

    private long askedMillis;
    private boolean asking;
    private boolean joining;

    /** The removal for which the cells were last searched, which takes a pass over the index. */
    private long searchedRemoval;

    private boolean holdsOlderCell;

    FolderHistoryCheck(
            NodeContext nodeContext,
            PurgeHorizon horizon,
            NodeStateTracker node,
            ClusterIdentity identity,
            OutdatedCellDropper dropper,
            BackgroundRequests requests,
            Consumer<String> fatal) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.horizon = horizon;
        this.node = node;
        this.identity = identity;
        this.dropper = dropper;
        this.requests = requests;
        this.failureDetector = nodeContext.failureDetector();
        this.clock = nodeContext.clock();
        this.fatal = fatal;
        this.askedMillis = clock.monotonicMillis();
    }

    void ringChanged(Ring before) {
        joining |= !before.contains(self);
        horizon.retainDoubts(ring.nodes());
    }

    void ringChangeEnded() {
        joining = false;
    }

    // ---- the members that this node doubts

    /** Believes the doubted members if there is enough evidence now. */
    void weighEvidence() {
        long removal = horizon.doubtedRemoval();
        if (removal > 0 && evidenceFor(removal).isEnough()) {
            horizon.believe();
        }
    }

    private RemovalEvidence evidenceFor(long removal) {
        if (removal != searchedRemoval) {
            searchedRemoval = removal;
            holdsOlderCell = dropper.holdsCellBefore(removal);
        }
        int members = ring.nodes().size();
        return new RemovalEvidence(
                members,
                members(member -> horizon.hasConsented(member, removal)).size(),
                node.hasGoneBack() || identity.isBackupOfItsCluster(),
                joining || !ring.contains(self),
                node.isFilling(),
                node.isCaughtUp() && members == ring.members().config().n(),
                holdsOlderCell || horizon.own().removed() > 0);
    }

    /** Whether this node doubts a member, and does not have most members on its side. */
    boolean isUndecided() {
        return horizon.doubtedRemoval() > 0 && !isMajority(members(horizon::hasMessageFrom));
    }

    // ---- the members that doubt this node

    /** Asks the members that have not consented to this node's last removal, if that is due. */
    void askIfRefused() {
        long now = clock.monotonicMillis();
        if (asking || now - askedMillis < ASK_MILLIS) {
            return;
        }
        askedMillis = now;
        List<NodeId> asked = members(this::mayDoubtThisNode);
        refusedSinceMillis.keySet().retainAll(asked);
        if (!asked.isEmpty()) {
            asking = true;
            requests.askAll(asked, _ -> PROBE, this::onReplies);
        }
    }

    private boolean mayDoubtThisNode(NodeId member) {
        return failureDetector.isUp(member)
                && horizon.of(member) != null
                && !horizon.hasConsented(member, horizon.own().removed());
    }

    private void onReplies(Map<NodeId, Reply> replies) {
        long now = clock.monotonicMillis();
        replies.forEach((member, reply) -> {
            if (reply.isRefusal(Reply.Reason.NOT_SYNCHRONISED)
                    && !reply.equals(ClusterIdentity.UNDECIDED)) {
                refusedSinceMillis.putIfAbsent(member, now);
            } else if (!(reply instanceof Reply.Failed)) {
                refusedSinceMillis.remove(member);
            }
        });
        List<NodeId> refusing =
                members(member ->
                        now - refusedSinceMillis.getOrDefault(member, now) >= END_AFTER_MILLIS);
        if (isMajority(refusing)) {
            fatal.accept(refusalBy(refusing));
        } else {
            asking = false;
        }
    }

    // ---- for the operator

    /** Returns sentences that name the folders in dispute and the remedies, or an empty string. */
    String problem() {
        List<NodeId> doubted = members(horizon::doubts);
        if (!doubted.isEmpty()) {
            return "This node refuses the data folder of "
                    + names(doubted)
                    + advice(doubted, List.of(self));
        }
        List<NodeId> refusing = members(refusedSinceMillis::containsKey);
        return refusing.isEmpty() ? "" : refusalBy(refusing);
    }

    private String refusalBy(List<NodeId> refusing) {
        return REFUSED + names(refusing) + advice(List.of(self), refusing);
    }

    private static String advice(List<NodeId> doubted, List<NodeId> doubting) {
        return ", because the folders have different histories. If the folder of "
                + names(doubted)
                + " comes from a clone of the cluster that ran by itself, or was filled from one,"
                + " move it away. If instead "
                + names(doubting)
                + " started from an old snapshot, replace the folder there by a copy of it, made"
                + " with cp -r. Stop a node before you change its folder. The command export"
                + " --data-dir reads a folder that no node uses. See"
                + " docs/emergencies.md.";
    }

    private static String names(List<NodeId> nodes) {
        return String.join(", ", nodes.stream().map(NodeId::value).toList());
    }

    private List<NodeId> members(Predicate<NodeId> filter) {
        return ring.nodes().stream().filter(filter).toList();
    }

    private boolean isMajority(List<NodeId> some) {
        return 2 * some.size() > ring.nodes().size();
    }
}
