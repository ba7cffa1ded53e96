package dev.minidynamo.store.membership.identity;

import dev.minidynamo.store.context.ClusterStart.Obstacle;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.identity.IdentityRule.Decision;
import dev.minidynamo.store.membership.identity.IdentityRule.Step;
import dev.minidynamo.store.membership.identity.IdentityRule.Take;
import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterClaim.Status;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.state.ClusterIdFile;
import dev.minidynamo.store.storage.state.StateFiles;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Knows to which cluster this node belongs, and which peers belong to another one. Any two clusters
 * with the default {@code nodes.json} have the same name and members, so only the id tells them
 * apart. Each message carries the {@link ClusterClaim} of its sender, and {@link PeerAccess} says
 * what follows from it.
 *
 * <p>A folder that has an id keeps it, unless the folder is a copy. All other nodes get their id by
 * the {@link IdentityRule}. An empty node saves the id only once it is bound to that cluster, and
 * follows the rule until then. Example: n1 draws an id, loses its disk, and draws another one. If a
 * late message brings the first id to n2, then n2 still ends up with the second.
 */
public final class ClusterIdentity {

    /** How long a peer's message counts. After this time, a silent peer is down. */
    private static final long REPORT_MILLIS = 2_500;

    /** The reply while this node or its peer waits for an id. */
    public static final Reply UNDECIDED =
            new Reply.Refused(
                    Reply.Reason.NOT_SYNCHRONISED,
                    "the node does not know yet to which cluster it belongs");

    private static final String OTHER_CLUSTER = "the data folders belong to different clusters";

    private static final String ADVICE =
            " Stop each node that runs in the wrong folder, and start it in the right one. Do not"
                    + " delete a folder; see docs/emergencies.md.";

    private static final String OTHER_BRANCH_ADVICE =
            "a copy fits only the cluster that it was made from, and a cluster becomes another one"
                    + " when all its folders are moved, copied or restored. Start each node with"
                    + " its own folder, or move this folder away and start the node with an empty"
                    + " one. The command export --data-dir reads the keys of this folder";

    private static final Obstacle MIXED_FOLDERS =
            new Obstacle(
                    "the data folders of the members belong to different clusters",
                    "start each node with its own folder");

    /** How far a node is on its way to an id. */
    private enum Phase {
        /** The node has no id, and nothing shows that a cluster exists. It takes writes. */
        FOUNDING,
        /** The node has no id, and has met members that have data. */
        WAITING,
        /** The folder is a copy, or was empty and follows copies. */
        COPY,
        /** The node uses the id of its peers, but has not saved it. */
        FOLLOWING,
        /** The node writes the first id of a new cluster to its disk. */
        DRAWING_FIRST_ID,
        /** The node writes the new id of a copied cluster to its disk. */
        DRAWING_BRANCH,
        /** The folder has its id for good. */
        MEMBER;

        static Phase of(ClusterClaim saved) {
            return saved.isCopied() ? COPY : MEMBER;
        }
    }

    /** What the last message of a peer has said. */
    private record Report(@Nullable ClusterClaim claim, long ringFingerprint, long millis) {}

    private final NodeId self;
    private final Ring ring;
    private final FailureDetector failureDetector;
    private final Clock clock;
    private final ClusterIdFile file;
    private final RandomGenerator random;
    private final List<NodeId> named;
    private final boolean hasData;
    private final long startedMillis;
    private final Map<NodeId, Report> reports = new TreeMap<>();

    /** The rings that peers have shown while this node had no id. It has not adopted them. */
    private final Map<NodeId, Membership> shownRings = new TreeMap<>();

    /** The members that have caught up with a new id, and so have saved it. */
    private final Set<NodeId> informed = new TreeSet<>();

    private Phase phase;

    /** What this node tells its peers. It differs from the file while an id is not saved yet. */
    private @Nullable ClusterClaim claim;

    /** The last result of the rule; it has no meaning once this node has an id. */
    private Decision decision = Step.AWAIT_NEW_CLUSTER;

    private boolean outnumbered;
    private Runnable adoptionListener = () -> {};
    private BooleanSupplier isBound = () -> false;

    /**
     * @param named the members that {@code --join} names
     */
    public ClusterIdentity(
            NodeContext nodeContext, StateFiles files, RandomGenerator random, List<NodeId> named) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.failureDetector = nodeContext.failureDetector();
        this.clock = nodeContext.clock();
        this.file = files.clusterId();
        this.random = random;
        this.named = named;
        this.hasData = !files.clock().blank();
        this.startedMillis = clock.monotonicMillis();
        this.claim = file.claim();
        this.phase = claim == null ? Phase.FOUNDING : Phase.of(claim);
    }

    public @Nullable ClusterClaim claim() {
        return claim;
    }

    /** Returns the id of this node's cluster, or null if the node has none, or is a copy. */
    public @Nullable ClusterId id() {
        return claim == null || claim.isCopied() ? null : claim.id();
    }

    /** Whether the id was just drawn, and this node has yet to hear that all members have it. */
    public boolean isNew() {
        return claim != null && claim.status() == Status.NEW;
    }

    /** Whether this node follows its peers' id without having saved it. */
    public boolean isProvisional() {
        return phase == Phase.FOLLOWING;
    }

    /**
     * Whether this node knows that a cluster exists, and does not have its id yet. It then serves
     * no clients, and exchanges only heartbeats and rings.
     */
    public boolean isWaiting() {
        return switch (phase) {
            case WAITING, COPY, DRAWING_BRANCH -> true;
            case FOUNDING, FOLLOWING, DRAWING_FIRST_ID, MEMBER -> false;
        };
    }

    /** Whether this node's folder is a copy, and has met a cluster that has gone on without it. */
    public boolean isBackupOfItsCluster() {
        return file.isUncheckedCopy() && claim != null && claim.status() == Status.HELD;
    }

    /** Makes an adopted id final. */
    public void save() {
        if (claim != null && isProvisional()) {
            phase = Phase.MEMBER;
            file.save(claim, () -> {});
        }
    }

    // ---- getting an id

    public void onAdopted(Runnable listener) {
        adoptionListener = listener;
    }

    /** Sets the condition under which an adopted id is saved, instead of following the peers. */
    public void saveWhen(BooleanSupplier condition) {
        isBound = condition;
    }

    public void observeReply(BatchHeader peer) {
        Report report = new Report(peer.claim(), peer.ringFingerprint(), clock.monotonicMillis());
        Report before = reports.put(peer.sender(), report);
        recordIfInformed(peer);
        if (isSeeking() || before == null || !Objects.equals(before.claim, report.claim)) {
            update();
        }
    }

    /**
     * Records the claim in a request. A node that has saved its id judges a member only by its
     * replies, because any process can send requests under the name of a member.
     */
    public void observeRequests(RequestBatch batch) {
        NodeId sender = batch.header().sender();
        if (isSeeking()) {
            for (RequestBatch.Item item : batch.items()) {
                if (item.request() instanceof Request.ShareRing(Membership theirs)) {
                    shownRings.put(sender, theirs);
                }
            }
        }
        if (isSeeking() || !ring.contains(sender)) {
            observeReply(batch.header());
        } else {
            recordIfInformed(batch.header());
        }
    }

    /** Whether the rule decides about the id, because the folder has no whole id. */
    private boolean isSeeking() {
        return switch (phase) {
            case FOUNDING, WAITING, COPY, FOLLOWING -> true;
            case DRAWING_FIRST_ID, DRAWING_BRANCH, MEMBER -> false;
        };
    }

    private void recordIfInformed(BatchHeader peer) {
        ClusterClaim theirs = peer.claim();
        if (claim != null
                && claim.status() == Status.NEW
                && theirs != null
                && theirs.id().equals(claim.id())
                && ring.contains(peer.sender())
                && !peer.watermark().equals(RecordCountWatermark.NONE)
                && informed.add(peer.sender())) {
            update();
        }
    }

    /** Forgets the peers that have become silent, and draws or takes an id if that is due. */
    public void update() {
        long now = clock.monotonicMillis();
        reports.values().removeIf(report -> now - report.millis > REPORT_MILLIS);
        shownRings.keySet().retainAll(reports.keySet());
        if (isProvisional() && isBound.getAsBoolean()) {
            save();
        }
        if (isSeeking()) {
            decision = rule().decide();
            if (phase == Phase.FOUNDING || phase == Phase.WAITING) {
                boolean isNewCluster = decision == Step.AWAIT_NEW_CLUSTER || decision == Step.DRAW;
                phase = isNewCluster ? Phase.FOUNDING : Phase.WAITING;
            }
            if (ring.peersOf(self).stream().noneMatch(this::isFirstReplyDue)) {
                carryOutDecision();
            }
        } else if (claim != null && isNew() && informed.containsAll(ring.peersOf(self))) {
            claim = claim.with(Status.HELD);
            file.save(claim, () -> {});
        }
        int foreign = foreignPeers().size();
        outnumbered = foreign > 0 && foreign > 1 + alliedPeers();
    }

    /** The quickest peer must not decide alone, because it may be the one in the wrong folder. */
    private boolean isFirstReplyDue(NodeId peer) {
        return !reports.containsKey(peer) && failureDetector.peer(peer).isUntried();
    }

    private IdentityRule rule() {
        ClusterClaim saved = file.claim();
        // The flag often stays on a command line for good, so it does not vouch for unknown data.
        boolean isUnknownData = saved == null && hasData;
        return new IdentityRule(
                self,
                ring.nodes(),
                saved == null ? null : saved.id(),
                isUnknownData ? List.of() : named,
                reports.entrySet().stream()
                        .map(report -> asPeer(report.getKey(), report.getValue()))
                        .toList());
    }

    private IdentityRule.Peer asPeer(NodeId node, Report report) {
        boolean sameRing = report.ringFingerprint == ring.fingerprint();
        Membership shown = shownRings.get(node);
        return new IdentityRule.Peer(
                node,
                report.claim,
                sameRing ? ring.nodes() : shown == null ? List.of() : shown.config().ids(),
                sameRing && failureDetector.peer(node).hasAnsweredHeartbeat());
    }

    /**
     * Only another id, or a dispute, replaces an adopted id. So a founder that has lost its disk
     * gets its id back from the peers, instead of drawing a second one.
     */
    private void carryOutDecision() {
        if (decision instanceof Take(ClusterClaim taken)) {
            if (id() == null || (!taken.isCopied() && !taken.id().equals(id()))) {
                take(taken);
            }
        } else if (decision == Step.AWAIT_AGREEMENT && isProvisional()) {
            claim = null;
            phase = Phase.WAITING;
        } else if (decision == Step.DRAW && id() == null) {
            draw();
        }
    }

    private void take(ClusterClaim taken) {
        claim = taken;
        informed.clear();
        if (taken.isCopied() || phase == Phase.COPY || isBound.getAsBoolean()) {
            phase = Phase.of(taken);
            file.save(taken, () -> {});
        } else {
            phase = Phase.FOLLOWING;
        }
        adoptionListener.run();
    }

    /** The peers learn the id only once it is on disk, so that a restart draws no second one. */
    private void draw() {
        // A backup may be from a time when the ring was smaller. The members that have joined
        // since then get the time to send their heartbeats.
        if (phase == Phase.COPY && clock.monotonicMillis() - startedMillis < REPORT_MILLIS) {
            return;
        }
        long bits = random.nextLong();
        ClusterId copyOf = claim == null ? null : claim.id();
        ClusterId id = copyOf == null ? new ClusterId(bits) : copyOf.withBranch((int) bits);
        ClusterClaim drawn = new ClusterClaim(id, Status.NEW, copyOf);
        phase = copyOf == null ? Phase.DRAWING_FIRST_ID : Phase.DRAWING_BRANCH;
        file.save(
                drawn,
                () -> {
                    claim = drawn;
                    phase = Phase.MEMBER;
                    adoptionListener.run();
                });
    }

    /**
     * Returns the nodes that only the rings of the holders list, while this node has heard too few
     * holders. They may be looking for this node at the address of a machine that it has replaced.
     */
    public List<Member> unknownMembers() {
        if (!isWaiting() || decision != Step.AWAIT_HOLDERS) {
            return List.of();
        }
        Map<NodeId, Member> unknown = new TreeMap<>();
        for (NodeId holder : rule().holdersInRing()) {
            Membership shown = shownRings.get(holder);
            if (shown != null) {
                shown.config().nodes().forEach(member -> unknown.put(member.id(), member));
            }
        }
        unknown.keySet().removeAll(ring.nodes());
        unknown.remove(self);
        return List.copyOf(unknown.values());
    }

    /** Returns the member that draws the id of a cluster that has none. */
    public NodeId founder() {
        return IdentityRule.founder(ring.nodes());
    }

    // ---- with whom this node exchanges data

    public PeerAccess accessOf(@Nullable ClusterClaim theirs) {
        return PeerAccess.of(claim, isWaiting(), theirs);
    }

    /**
     * Returns a handler that carries out only the requests that a peer with this claim may send.
     */
    public RequestHandler restrict(RequestHandler handler, @Nullable ClusterClaim theirs) {
        PeerAccess access = accessOf(theirs);
        if (access == PeerAccess.ALL) {
            return handler;
        }
        Reply refusal =
                ClusterClaim.differ(claim, theirs)
                        ? new Reply.Refused(Reply.Reason.NOT_SYNCHRONISED, OTHER_CLUSTER)
                        : UNDECIDED;
        return (from, request, onReply) -> {
            if (access == PeerAccess.NONE || !request.isGossip()) {
                onReply.accept(refusal);
            } else if (access == PeerAccess.LOOK && request instanceof Request.ShareRing) {
                handler.handle(from, new Request.ShareRing(ring.members()), onReply);
            } else {
                handler.handle(from, request, onReply);
            }
        };
    }

    /**
     * Returns the reply that a peer has just sent, or a substitute if this node must not use it. A
     * peer of another cluster thus counts as down.
     */
    public Reply admit(NodeId peer, Reply reply) {
        if (reply instanceof Reply.SharedRing shared && isSeeking()) {
            shownRings.put(peer, shared.members());
            update();
        }
        Report report = reports.get(peer);
        if (report == null || reply instanceof Reply.Failed) {
            return reply;
        }
        if (ClusterClaim.differ(claim, report.claim)) {
            return new Reply.Failed(Reply.Failure.UNREACHABLE, OTHER_CLUSTER);
        }
        return reply instanceof Reply.Refused || accessOf(report.claim).isMutual()
                ? reply
                : UNDECIDED;
    }

    // ---- for the operator

    /** Whether more of the answering nodes belong to other clusters than to that of this node. */
    public boolean isOutnumbered() {
        return outnumbered;
    }

    private List<NodeId> foreignPeers() {
        return peersThatDifferFrom(claim);
    }

    private List<NodeId> peersThatDifferFrom(@Nullable ClusterClaim one) {
        return reports.entrySet().stream()
                .filter(report -> ClusterClaim.differ(one, report.getValue().claim))
                .map(Map.Entry::getKey)
                .toList();
    }

    private long alliedPeers() {
        return reports.values().stream()
                .filter(report -> report.claim != null && !ClusterClaim.differ(claim, report.claim))
                .count();
    }

    /** Returns why this node serves no clients, or null if its id is no reason. */
    public @Nullable Obstacle obstacle() {
        if (isCopyOfAnotherBranch() && (outnumbered || decision == Step.AWAIT_AGREEMENT)) {
            return new Obstacle(
                    "the data folder of "
                            + self
                            + " is a copy, and the data folders of the members belong to different"
                            + " clusters",
                    OTHER_BRANCH_ADVICE);
        }
        if (outnumbered) {
            return MIXED_FOLDERS;
        }
        if (!isWaiting()) {
            return null;
        }
        if (decision == Step.AWAIT_AGREEMENT) {
            return MIXED_FOLDERS;
        }
        IdentityRule rule = rule();
        List<NodeId> holders = rule.holdersInRing();
        if (!holders.isEmpty()) {
            return besideFewHolders(holders, rule.silentMembers());
        }
        if (decision == Step.AWAIT_MORE_COPIES) {
            return hasData
                    ? besideFewHolders(rule.copiesInRing(), List.of())
                    : besideFewCopies(rule.copiesInRing(), self.value());
        }
        List<NodeId> empty = rule.emptyMembers();
        return phase == Phase.COPY && rule.silentMembers().isEmpty() && !empty.isEmpty()
                ? besideFewCopies(
                        ring.nodes().stream().filter(node -> !empty.contains(node)).toList(),
                        NodeId.list(empty))
                : amongCopies(rule.silentMembers());
    }

    /** Whether this folder is a copy, and a peer comes from the same cluster but has another id. */
    private boolean isCopyOfAnotherBranch() {
        ClusterClaim own = claim;
        return own != null
                && own.isCopied()
                && reports.values().stream()
                        .anyMatch(report ->
                                report.claim != null
                                        && ClusterClaim.differ(own, report.claim)
                                        && report.claim.id().family() == own.id().family());
    }

    private Obstacle besideFewCopies(List<NodeId> copies, String empty) {
        String names = NodeId.list(copies);
        return new Obstacle(
                names
                        + hasOrHave(copies)
                        + " a copy of the data of an existing cluster, but fewer than half of its"
                        + " members have answered with their data",
                "start "
                        + empty
                        + " from copies too or, if that data is lost, restart "
                        + empty
                        + withJoin(copies)
                        + ". If you meant a new cluster, start "
                        + names
                        + " with an empty folder");
    }

    private String withJoin(List<NodeId> trusted) {
        return " with --join=" + ring.members().config().member(trusted.getFirst()).address();
    }

    private Obstacle amongCopies(List<NodeId> silent) {
        String why =
                claim == null
                        ? "the data folders of other members are copies"
                        : "the data folder of " + self + " is a copy";
        return silent.isEmpty()
                ? new Obstacle(
                        why + ", and " + founder() + " has not heard from every member yet",
                        "check that it can reach all of them")
                : new Obstacle(
                        why
                                + ", and "
                                + NodeId.list(silent)
                                + hasOrHave(silent)
                                + " not answered yet",
                        "a cluster that was moved or restored needs all its members once, so start"
                            + " those that are stopped, and check the network to the others; give a"
                            + " node an empty folder only if its data is lost");
    }

    private Obstacle besideFewHolders(List<NodeId> holders, List<NodeId> silent) {
        String names = NodeId.list(holders);
        String why =
                names
                        + hasOrHave(holders)
                        + " the data of an existing cluster, but fewer than half of its members"
                        + " have answered with their data, and the folder of "
                        + self;
        String start =
                "start "
                        + (silent.isEmpty()
                                ? "the other members in their own folders"
                                : NodeId.list(silent));
        String join =
                start
                        + " or, if that data is lost or was moved, restart "
                        + self
                        + withJoin(holders);
        if (claim != null) {
            return new Obstacle(
                    why + " is a copy",
                    join
                            + ". If you meant to run a copy of the cluster, start "
                            + names
                            + " from a copy too");
        }
        return hasData
                ? new Obstacle(
                        why + " has no cluster id",
                        start
                                + ", or move this folder away and start "
                                + self
                                + " with an empty one")
                : new Obstacle(
                        why + " is empty",
                        join
                                + ". If you meant a new cluster, start "
                                + names
                                + " with an empty folder");
    }

    private static String hasOrHave(List<NodeId> nodes) {
        return nodes.size() == 1 ? " has" : " have";
    }

    /** Returns sentences that name the nodes of different clusters, or an empty string. */
    public String problem() {
        if (claim == null) {
            return decision == Step.AWAIT_AGREEMENT ? dispute() : "";
        }
        List<NodeId> foreign = foreignPeers();
        if (foreign.isEmpty()) {
            return "";
        }
        return "The data folder of "
                + self
                + " belongs to another cluster than that of "
                + NodeId.list(foreign)
                + ", so these nodes exchange nothing. Their logs name the folders."
                + (isCopyOfAnotherBranch()
                        ? " This folder is a copy; " + OTHER_BRANCH_ADVICE + "."
                        : ADVICE);
    }

    private String dispute() {
        for (Map.Entry<NodeId, Report> report : reports.entrySet()) {
            List<NodeId> others = peersThatDifferFrom(report.getValue().claim);
            if (!others.isEmpty()) {
                return "This node cannot tell to which cluster it belongs, because the data folder"
                        + " of "
                        + report.getKey()
                        + " belongs to another cluster than that of "
                        + NodeId.list(others)
                        + ". Their logs name the folders."
                        + ADVICE;
            }
        }
        return "";
    }
}
