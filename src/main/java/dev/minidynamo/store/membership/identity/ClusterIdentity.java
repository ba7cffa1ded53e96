package dev.minidynamo.store.membership.identity;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.state.ClusterIdFile;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Knows to which cluster this node belongs, and which peers belong to another one. Any two clusters
 * with the default {@code nodes.json} have the same name and members, so only the id tells them
 * apart.
 *
 * <p>Each message carries the id of its sender. A node gets its id in one of three ways:
 *
 * <ul>
 *   <li>Its data folder has the id. The id then never changes.
 *   <li>It is the member with the lowest name, and every other member has answered that it has no
 *       id. It then draws a random id, and saves it.
 *   <li>It adopts the id of the peers that answer, provided that these agree. An adopted id follows
 *       the peers until the node is bound to their cluster. Example: n2 is empty, and n3 runs in
 *       the folder of another cluster for a moment. n2 follows n3, and then follows the real n3.
 * </ul>
 */
public final class ClusterIdentity {

    /** How long a peer's message counts. After this time, a silent peer is down. */
    private static final long REPORT_MILLIS = 2_500;

    /** The reply while a node without an id cannot adopt that of its peer. */
    public static final Reply UNDECIDED =
            new Reply.Refused(
                    Reply.Reason.NOT_SYNCHRONISED,
                    "the node does not know yet to which cluster it belongs");

    private static final String OTHER_CLUSTER = "the data folders belong to different clusters";

    private static final String ADVICE =
            " Stop each node that runs in the wrong folder, and start it in the right one. Do not"
                    + " delete a folder; see docs/emergencies.md.";

    /** What the last message of a peer has said about its id. */
    private record Report(@Nullable ClusterId id, long millis) {}

    private final NodeId self;
    private final Ring ring;
    private final FailureDetector failureDetector;
    private final Clock clock;
    private final ClusterIdFile file;
    private final RandomGenerator random;
    private final Map<NodeId, Report> reports = new TreeMap<>();

    /** The id of the peers, while this node has saved none. */
    private @Nullable ClusterId adopted;

    private Runnable adoptionListener = () -> {};
    private BooleanSupplier isBound = () -> false;

    public ClusterIdentity(NodeContext nodeContext, ClusterIdFile file, RandomGenerator random) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.failureDetector = nodeContext.failureDetector();
        this.clock = nodeContext.clock();
        this.file = file;
        this.random = random;
    }

    /** Returns the id of this node's cluster, or null if the node knows none. */
    public @Nullable ClusterId id() {
        return file.id() == null ? adopted : file.id();
    }

    /** Whether this node follows its peers' id without having saved it. */
    public boolean isProvisional() {
        return file.id() == null && adopted != null;
    }

    /** Makes an adopted id final. */
    public void save() {
        if (file.id() == null && adopted != null) {
            file.save(adopted);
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
        reports.put(peer.sender(), new Report(peer.clusterId(), clock.monotonicMillis()));
        if (file.id() == null) {
            update();
        }
    }

    /**
     * Records the id in a request. A node that has saved its id judges a member only by its
     * replies, because any process can send requests under the name of a member.
     */
    public void observeRequest(BatchHeader peer) {
        if (file.id() == null || !ring.contains(peer.sender())) {
            observeReply(peer);
        }
    }

    /** Forgets the peers that have become silent, and draws or adopts an id if that is due. */
    public void update() {
        long now = clock.monotonicMillis();
        reports.values().removeIf(report -> now - report.millis > REPORT_MILLIS);
        if (isProvisional() && isBound.getAsBoolean()) {
            save();
        }
        if (file.id() != null || ring.peersOf(self).stream().anyMatch(this::isFirstReplyDue)) {
            return;
        }
        List<ClusterId> ids = reportedIds();
        if (!ids.isEmpty()) {
            adopt(ids.size() == 1 ? ids.getFirst() : null);
        } else if (adopted == null
                && self.equals(founder())
                && ring.peersOf(self).stream().allMatch(this::awaitsId)) {
            file.save(new ClusterId(random.nextLong()));
        }
    }

    /**
     * Only another id replaces an adopted one. So a founder that has lost its disk gets its id back
     * from the peers, instead of drawing a second one.
     */
    private void adopt(@Nullable ClusterId id) {
        boolean hadNone = adopted == null;
        adopted = id;
        if (hadNone && id != null) {
            adoptionListener.run();
        }
    }

    /** Returns the member that draws the id of a cluster that has none. */
    public NodeId founder() {
        return ring.nodes().stream().min(NodeId::compareTo).orElseThrow();
    }

    /** The quickest peer must not decide alone, because it may be the one in the wrong folder. */
    private boolean isFirstReplyDue(NodeId peer) {
        return !reports.containsKey(peer) && failureDetector.peer(peer).isUntried();
    }

    private boolean awaitsId(NodeId peer) {
        return reports.containsKey(peer) && failureDetector.peer(peer).hasAnsweredHeartbeat();
    }

    private List<ClusterId> reportedIds() {
        return reports.values().stream()
                .map(Report::id)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    // ---- with whom this node exchanges data

    /**
     * Returns the reply for the requests of a peer with this id, or null if they may be carried
     * out. A peer without an id is accepted, because it is new.
     */
    public @Nullable Reply refusalOf(@Nullable ClusterId theirs) {
        if (theirs == null || theirs.equals(id())) {
            return null;
        }
        return id() == null
                ? UNDECIDED
                : new Reply.Refused(Reply.Reason.NOT_SYNCHRONISED, OTHER_CLUSTER);
    }

    /**
     * Returns the reply that a peer has just sent, or a substitute if this node must not use it. A
     * peer of another cluster thus counts as down.
     */
    public Reply admit(NodeId peer, Reply reply) {
        ClusterId theirs = idOf(peer);
        if (theirs == null || theirs.equals(id()) || reply instanceof Reply.Failed) {
            return reply;
        }
        return id() == null
                ? UNDECIDED
                : new Reply.Failed(Reply.Failure.UNREACHABLE, OTHER_CLUSTER);
    }

    /**
     * Whether this node has to hold back its requests to a peer. While it has no id, the nodes of
     * every cluster would accept them.
     */
    public boolean mustNotSendTo(NodeId peer) {
        return id() == null && idOf(peer) != null;
    }

    private @Nullable ClusterId idOf(NodeId peer) {
        Report report = reports.get(peer);
        return report == null ? null : report.id;
    }

    // ---- for the operator

    /** Whether more of the answering nodes belong to other clusters than to that of this node. */
    public boolean isOutnumbered() {
        ClusterId own = id();
        long foreign =
                reports.keySet().stream().filter(peer -> ClusterId.differ(own, idOf(peer))).count();
        return own != null && foreign > 1 + peersOf(own).size();
    }

    /** Returns sentences that name the nodes of different clusters, or an empty string. */
    public String problem() {
        ClusterId own = id();
        if (own == null) {
            List<ClusterId> ids = reportedIds();
            return ids.size() < 2
                    ? ""
                    : "This node cannot tell to which cluster it belongs, because the data folder"
                            + " of "
                            + NodeId.list(peersOf(ids.getFirst()))
                            + " belongs to another cluster than that of "
                            + NodeId.list(peersOf(ids.getLast()))
                            + ". Their logs name the folders."
                            + ADVICE;
        }
        List<NodeId> foreign =
                reports.keySet().stream()
                        .filter(peer -> ClusterId.differ(own, idOf(peer)))
                        .toList();
        if (foreign.isEmpty()) {
            return "";
        }
        return "The data folder of "
                + self
                + " belongs to another cluster than that of "
                + NodeId.list(foreign)
                + ", so these nodes exchange nothing. Their logs name the folders."
                + ADVICE;
    }

    private List<NodeId> peersOf(ClusterId cluster) {
        return reports.keySet().stream().filter(peer -> cluster.equals(idOf(peer))).toList();
    }
}
