package dev.minidynamo.store.membership;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.ChangeRing.Part;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Adds and removes members, one change at a time.
 *
 * <p>The member with the lowest name is the leader of a change. First it asks every member to
 * agree, except those that are removed because they are dead. A member objects if it has an older
 * or newer version of the ring, or has not finished the previous change; but unfinished work does
 * not prevent the removal of dead members. It also objects if such a member still answers it. If a
 * member does not answer, there is no change either.
 *
 * <p>If nobody objects, the leader writes the next ring to its disk. From then on the change cannot
 * be undone, and {@link RingGossip} spreads it.
 */
public final class RingChangeCoordinator {

    /** How often a node checks whether a change is due that no operator asks for. */
    private static final long TICK_MILLIS = 1_000;

    /**
     * How long the leader waits for the answer of a member. A member votes from memory, so a
     * healthy one answers long before this.
     */
    private static final long VOTE_TIMEOUT_MILLIS = 1_000;

    /**
     * How long a node waits for the leader to make a change. The leader needs up to a second for
     * each step: prepare, vote, write and broadcast.
     */
    private static final long CHANGE_TIMEOUT_MILLIS = 4_000;

    private static final String OTHER_RING =
            "another change of the ring came first; look at it and ask again";

    private static final String NO_RING_YET =
            "the cluster has no ring yet, and a member that has not answered may hold data; start"
                    + " every member, with an empty folder if its data is lost";

    private static final String REMOVAL_ADVICE =
            "; if it is gone for good too, take them out together";

    private final NodeId self;
    private final Ring ring;
    private final NodesFileRingChange nodesFile;
    private final RingGossip gossip;
    private final RingChangeVoter voter;
    private final CatchUpManager catchUp;
    private final Transport transport;
    private final FailureDetector failureDetector;
    private final Scheduler scheduler;
    private final NodesFileMonitor fileMonitor;

    private Scheduler.Timer timer = () -> {};
    private boolean leading;

    /** Why the last change that no operator has asked for was not made, or empty. */
    private String lastObjection = "";

    private String ownObjectionToJoin = "";

    /**
     * The highest epoch of the rings that other leaders may have written, as far as this node has
     * heard from the members. If such a leader died before it told any other node, only its disk
     * has the ring.
     */
    private long highestPossibleEpoch = -1;

    public RingChangeCoordinator(
            NodeContext nodeContext,
            NodesFileRingChange nodesFile,
            MembershipOptions options,
            RingGossip gossip,
            RingChangeVoter voter,
            CatchUpManager catchUp) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.nodesFile = nodesFile;
        this.gossip = gossip;
        this.voter = voter;
        this.catchUp = catchUp;
        this.transport = nodeContext.transport();
        this.failureDetector = nodeContext.failureDetector();
        this.scheduler = nodeContext.scheduler();
        this.fileMonitor =
                new NodesFileMonitor(
                        nodeContext,
                        nodesFile,
                        options.fileSource(),
                        () -> !fileRefusal().isEmpty());
    }

    /** Returns what a leader has to know about this node before it changes the ring. */
    public Reply prepared() {
        return voter.prepared();
    }

    /**
     * Returns the reason why the ring does not follow this node's {@code nodes.json}, or an empty
     * string.
     */
    public String fileRefusal() {
        return nodesFile.refusal(members(), catchUp.formerMembers());
    }

    public NodesFileMonitor fileMonitor() {
        return fileMonitor;
    }

    /**
     * Returns the reason why a change that this node keeps asking for is not made, or an empty
     * string.
     */
    public String objection() {
        return lastObjection;
    }

    /** Returns the reason why this node has last refused to join the ring, or an empty string. */
    public String objectionToJoin() {
        return ring.contains(self) ? "" : ownObjectionToJoin;
    }

    public void start() {
        gossip.saveQuorums();
        timer = scheduler.every(TICK_MILLIS, this::tick);
    }

    public void stop() {
        timer.cancel();
    }

    private void tick() {
        voter.trackLeaving();
        gossip.agree();
        gossip.checkAddresses();
        Membership current = members();
        Membership next = automaticChange(current);
        if (next != null && mayLead(next)) {
            lead(next, /* removal= */ false, reply -> lastObjection = objection(self, reply));
        } else if (!leading && nodesFile.next(current) == null) {
            lastObjection = "";
        }
        followFiles(current);
        fileMonitor.tick();
    }

    private boolean mayLead(Membership next) {
        return !leading && leader(next).equals(self);
    }

    private Membership members() {
        return ring.members();
    }

    public void handle(NodeId from, Request.ChangeRing change, Consumer<Reply> onReply) {
        switch (change.part()) {
            case ORDER -> lead(change.next(), /* removal= */ false, onReply);
            case ORDER_REMOVAL -> lead(change.next(), /* removal= */ true, onReply);
            case AGREE ->
                    onReply.accept(
                            answer(voter.objection(from, change.next(), /* removal= */ false)));
            case AGREE_TO_REMOVAL ->
                    onReply.accept(
                            answer(voter.objection(from, change.next(), /* removal= */ true)));
            case JOIN -> agreeToJoin(from, change.next(), onReply);
        }
    }

    /** Gets the leader's ring first, because a newcomer copies from the owners on that ring. */
    private void agreeToJoin(NodeId leader, Membership next, Consumer<Reply> onReply) {
        gossip.exchange(
                leader,
                () -> {
                    Optional<String> objection = voter.objectionToJoin(leader, next);
                    ownObjectionToJoin = objection.orElse("");
                    onReply.accept(answer(objection));
                });
    }

    private static Reply answer(Optional<String> objection) {
        return objection.isPresent() ? refusal(objection.get()) : new Reply.Done();
    }

    private static Reply refusal(String objection) {
        return new Reply.Refused(Reason.UNSUPPORTED, objection);
    }

    /**
     * Returns the next ring, in which a member is leaving.
     *
     * <p>After a temporary member has left, {@code nodes.json} decides the members again. This
     * requires that its join was the only change since {@code temporarySince}, and that this node's
     * file lists exactly the other members. So no file can undo any other join or removal.
     *
     * @param temporarySince the epoch of the ring that the member has joined, if the file decided
     *     the members of that ring; otherwise null
     */
    public Membership withLeaving(
            Membership current, NodeId member, @Nullable Long temporarySince) {
        Membership next = current.leaving(member);
        return next.withMembersFromFile(
                temporarySince != null
                        && current.epoch() == temporarySince + 1
                        && Set.copyOf(next.staying()).equals(Set.copyOf(nodesFile.file().ids())));
    }

    /**
     * Asks the leader of the change to make {@code next} the ring of the cluster.
     *
     * @param done receives an empty string once the change is made, or a sentence with the reason
     *     why it is not
     */
    public void change(Membership next, Consumer<String> done) {
        NodeId leader = leader(next);
        Part part = lacksAMember(next) ? Part.ORDER_REMOVAL : Part.ORDER;
        Request order = new Request.ChangeRing(next, part);
        Consumer<Reply> answered = reply -> done.accept(objection(leader, reply));
        transport.send(leader, order, Priority.CLIENT, CHANGE_TIMEOUT_MILLIS, answered);
    }

    /**
     * Returns this node's objection to the members that {@code next} declares dead, or an empty
     * string. The other members may object although this node does not.
     */
    public String objectionToDeclaringDead(Membership next) {
        return voter.objectionToDeclaringDead(next).orElse("");
    }

    /** Whether a member is removed at once, without handing over its data. */
    private boolean lacksAMember(Membership next) {
        return !next.config().ids().containsAll(members().config().ids());
    }

    /** Returns the leader of a change: of the members that stay, the one with the lowest name. */
    private NodeId leader(Membership next) {
        List<NodeId> owners = next.staying();
        return members().staying().stream()
                .filter(owners::contains)
                .min(NodeId::compareTo)
                .orElse(self);
    }

    private void lead(Membership next, boolean removal, Consumer<Reply> onReply) {
        Membership current = members();
        if (leading || next.epoch() != current.changes() + 1) {
            onReply.accept(refusal(OTHER_RING));
            return;
        }
        if (removal && !voter.declaredDead(next).isEmpty() && current.epoch() < 0) {
            onReply.accept(refusal(NO_RING_YET));
            return;
        }
        leading = true;
        if (next.hasNewMembers(current)) {
            gossip.notifyListeners(next); // so that requests can be sent to new members
        }
        TreeSet<NodeId> asked = new TreeSet<>(next.config().ids());
        NodeId left = current.leaving();
        if (left != null && !removal) {
            asked.add(left);
        }
        prepare(
                current.config().ids().stream().filter(asked::contains).toList(),
                _ -> askToAgree(next, removal, asked, onReply));
    }

    /** Asks members for what this node has to know before it changes the ring. */
    private void prepare(Collection<NodeId> asked, Consumer<Map<NodeId, Reply>> done) {
        Consumer<Map<NodeId, Reply>> onReplies =
                replies -> {
                    for (Reply reply : replies.values()) {
                        if (reply instanceof Reply.Prepared prepared) {
                            highestPossibleEpoch =
                                    Math.max(highestPossibleEpoch, prepared.agreed());
                        }
                    }
                    done.accept(replies);
                };
        Request prepare = new Request.PrepareChange();
        transport.sendAll(asked, _ -> prepare, Priority.CLIENT, VOTE_TIMEOUT_MILLIS, onReplies);
    }

    /** Returns a sentence for each reply that objects, with {@code advice} after a failure. */
    private static Set<String> objections(
            Map<NodeId, Reply> replies, Predicate<Reply> objects, String advice) {
        Set<String> all = new TreeSet<>();
        replies.forEach((member, reply) -> {
            if (objects.test(reply)) {
                all.add(objection(member, reply) + (reply instanceof Reply.Failed ? advice : ""));
            }
        });
        return all;
    }

    private void askToAgree(
            Membership next, boolean removal, Set<NodeId> asked, Consumer<Reply> onReply) {
        Membership current = members();
        Part agree = removal ? Part.AGREE_TO_REMOVAL : Part.AGREE;
        Function<NodeId, Request> ask =
                member ->
                        new Request.ChangeRing(next, current.contains(member) ? agree : Part.JOIN);
        Predicate<Reply> objects = reply -> !(reply instanceof Reply.Done);
        Consumer<Map<NodeId, Reply>> onReplies =
                replies ->
                        decide(
                                next,
                                objections(replies, objects, removal ? REMOVAL_ADVICE : ""),
                                onReply);
        transport.sendAll(asked, ask, Priority.CLIENT, VOTE_TIMEOUT_MILLIS, onReplies);
    }

    private void decide(Membership next, Set<String> objections, Consumer<Reply> onReply) {
        Membership current = members();
        if (next.epoch() != current.changes() + 1) {
            objections.add(OTHER_RING);
        }
        if (!objections.isEmpty()) {
            leading = false;
            gossip.notifyListeners(current);
            onReply.accept(refusal(String.join("; ", objections)));
            return;
        }
        Membership outranking = next.outranking(current, highestPossibleEpoch);
        gossip.adoptIfNewer(outranking, () -> broadcast(outranking, onReply));
    }

    /**
     * Sends the new ring to all members, then replies. A member that is down gets the ring later.
     * The reply is an objection if this node could not write the new ring to its disk, or has
     * adopted another one.
     */
    private void broadcast(Membership next, Consumer<Reply> onReply) {
        leading = false;
        List<NodeId> others =
                next.config().ids().stream().filter(member -> !member.equals(self)).toList();
        Scheduler.forEach(others, gossip::exchange, () -> onReply.accept(outcomeOf(next)));
    }

    private Reply outcomeOf(Membership next) {
        Membership current = members();
        if (current.epoch() < next.epoch()) {
            return refusal(self + " could not write the new ring to its disk in time");
        }
        return Ring.fingerprintOf(current) == Ring.fingerprintOf(next)
                ? new Reply.Done()
                : refusal(OTHER_RING);
    }

    private static String objection(NodeId node, Reply reply) {
        return switch (reply) {
            case Reply.Done _ -> "";
            case Reply.Refused refused -> refused.detail();
            case Reply.Failed failed -> node + " does not answer (" + failed.detail() + ")";
            default -> node + " gave an answer that does not fit";
        };
    }

    /**
     * Returns the next ring if a change is due that no operator asks for; otherwise null. There are
     * two such changes. The first removes the leaving member, which agrees to that once it has
     * handed over its data. The second gives all members the {@code r} and {@code w} of the leader
     * if theirs differ. This is done as a change of the ring, so that the members compare their
     * data.
     */
    private @Nullable Membership automaticChange(Membership current) {
        NodeId left = current.leaving();
        if (left != null) {
            return current.without(left).withMembersFromFile(current.membersFromFile());
        }
        boolean allUp = current.config().ids().stream().allMatch(failureDetector::isUp);
        return gossip.quorumsDiffer() && current.epoch() >= 0 && allUp
                ? new Membership(
                        current.changes() + 1, current.config(), null, current.membersFromFile())
                : null;
    }

    /**
     * Changes to the ring of {@code nodes.json} if all members that stay have the same file.
     * Members that joined without a file have no say in {@code r} and {@code w}. The leader may be
     * one of them, so the first member that the file lists asks for the change.
     *
     * <p>New members wait until the previous change has ended, and all members have caught up. This
     * may never happen while a dead member is part of the ring, so the members that the file lacks
     * are then removed first.
     */
    private void followFiles(Membership current) {

        Membership next = nodesFile.next(current);
        List<NodeId> listed = nodesFile.listed(current);
        if (next == null || leading || listed.indexOf(self) != 0 || !fileRefusal().isEmpty()) {
            return;
        }
        Predicate<Reply> sameFile =
                reply ->
                        reply instanceof Reply.Prepared prepared
                                && nodesFile.agreesWith(prepared.ofFile(), current);
        prepare(
                listed,
                replies -> {
                    if (replies.values().stream().allMatch(sameFile) && members().equals(current)) {
                        boolean unfinished =
                                catchUp.isRingChanging()
                                        || !listed.stream().allMatch(failureDetector::mayAnswer);
                        Membership step =
                                unfinished ? NodesFileRingChange.removalFirst(current, next) : next;
                        change(step, why -> lastObjection = why);
                    } else {
                        lastObjection = "";
                    }
                });
    }
}
