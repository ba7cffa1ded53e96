package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.LagEstimator;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.copies.ClusterCopies;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.ClusterStanding;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.ring.Ring;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of the cluster at one moment, as the dashboard sees it.
 *
 * <p>Every part of a page shows what one snapshot says. {@link ClusterAvailability}, {@link
 * LagEstimator} and {@link NodeWarnings} draw the conclusions from it.
 *
 * @param nodes the members in the order in which they joined, then the nodes that have not joined
 *     yet
 * @param linkFaultMillis the last time at which a link had a fault; 0 if none has had one
 */
public record ClusterSnapshot(
        long atMillis,
        Ring ring,
        List<NodeSnapshot> nodes,
        List<Link> links,
        ClusterCopies copies,
        long linkFaultMillis) {

    /** Creates a snapshot that knows nothing about copies and earlier faults. */
    public ClusterSnapshot(long atMillis, Ring ring, List<NodeSnapshot> nodes, List<Link> links) {
        this(atMillis, ring, nodes, links, ClusterCopies.NONE, 0);
    }

    /**
     * A fault on the link between two nodes, as one of them reports it. The fault ends by itself at
     * {@code untilMillis}.
     */
    public record Link(String a, String b, NodeReport.Link fault, long untilMillis) {

        public static Link cut(String a, String b) {
            return new Link(a, b, NodeReport.Link.CUT, 0);
        }

        public boolean joins(String x, String y) {
            return (a.equals(x) && b.equals(y)) || (a.equals(y) && b.equals(x));
        }

        public boolean cuts(String x, String y) {
            return fault.drop() && joins(x, y);
        }
    }

    public ClusterConfig config() {
        return ring.members().config();
    }

    /**
     * Returns the configuration of the cluster with all nodes that the page shows: the members, and
     * the nodes that have not joined yet.
     */
    public ClusterConfig shown() {
        List<Member> all = new ArrayList<>(config().nodes());
        nodes.stream()
                .map(NodeSnapshot::view)
                .filter(node -> !ring.members().contains(node.id()))
                .forEach(node -> all.add(new Member(node.id(), node.address(), "", null)));
        return config().withNodes(all);
    }

    Stream<NodeSnapshot> members() {
        return nodes.stream().filter(node -> ring.members().contains(node.view().id()));
    }

    private Stream<NodeSnapshot> healthy() {
        return nodes.stream().filter(NodeSnapshot::healthy);
    }

    /**
     * Returns the default mode of requests: strict if any node has reported that, or else sloppy.
     */
    public String mode() {
        boolean strict = nodes.stream().anyMatch(node -> "strict".equals(node.report().mode()));
        return strict ? "strict" : "sloppy";
    }

    public long up() {
        return healthy().count();
    }

    /**
     * Counts the hints for a node. Like all counts of hints here, it omits ballots and proposals.
     */
    public long hintsFor(String node) {
        return nodes.stream().mapToLong(keeper -> keeper.report().clientHintsFor(node)).sum();
    }

    /** Returns the nodes that keep hints for {@code node}. */
    public List<String> keepersFor(String node) {
        return nodes.stream()
                .filter(keeper -> keeper.report().clientHintsFor(node) > 0)
                .map(NodeSnapshot::id)
                .toList();
    }

    /** Returns the number of keys on the node that has the most keys. */
    public long keys() {
        return nodes.stream().mapToLong(node -> node.report().store().liveKeys()).max().orElse(0);
    }

    public long hints() {
        return nodes.stream().mapToLong(node -> hintsFor(node.id())).sum();
    }

    /**
     * Returns the number that the button <i>Heal all</i> shows: members that are starting, paused,
     * down or unknown, and links that are cut or slow. The cuts of a split count as one fault.
     */
    public long faults() {
        long stopped = members().filter(node -> node.condition().stopped()).count();
        NetworkSplit split = NetworkSplit.of(this).filter(NetworkSplit::cut).orElse(null);
        return split == null
                ? stopped + links.size()
                : stopped
                        + 1
                        + links.stream().filter(link -> !split.separates(link.a, link.b)).count();
    }

    public List<NodeSnapshot> catchingUp() {
        return members().filter(this::isCatchingUp).toList();
    }

    /** Returns the running nodes that have started empty, and wait for every member to answer. */
    public List<NodeSnapshot> atFirstStart() {
        return running()
                .filter(node -> node.report().standing() == ClusterStanding.FIRST_START)
                .toList();
    }

    public boolean isCatchingUp(NodeSnapshot node) {
        return lagEstimator().isCatchingUp(node.reported());
    }

    /**
     * Whether a node is running but has not been added to the ring. A node can remain in this state
     * for a long time.
     */
    public boolean isOutsideRing(NodeSnapshot node) {
        return node.condition() == NodeCondition.STARTING
                && node.view().state() == ProcessState.UP
                && !ring.members().contains(node.view().id());
    }

    /** Returns the word for the condition of a node. */
    public String wordFor(NodeSnapshot node) {
        if (node.isForeign()) {
            return "wrong folder";
        }
        return isOutsideRing(node) ? "not in the ring" : node.condition().word();
    }

    public NodeLag lagOf(NodeSnapshot node) {
        return lagEstimator().lagOf(node.reported());
    }

    private LagEstimator lagEstimator() {
        return new LagEstimator(
                nodes.stream().map(NodeSnapshot::reported).toList(),
                ring::ownership,
                copies,
                config().nodes().size() <= config().n(),
                !links.isEmpty());
    }

    /** Returns the nodes that answer the dashboard, even if other nodes cannot reach them. */
    public Stream<NodeSnapshot> running() {
        return nodes.stream().filter(NodeSnapshot::running);
    }

    public ClusterAvailability availability() {
        return new ClusterAvailability(this);
    }

    public NodeWarnings warnings() {
        return new NodeWarnings(this);
    }

    /**
     * Returns the nodes that can answer requests about the whole cluster, such as for a list of all
     * keys. These are the healthy nodes, because a node that is cut off knows only its own data. If
     * no node is healthy, returns all nodes that answer.
     */
    public List<NodeSnapshot> nodesToAsk() {
        List<NodeSnapshot> answering = nodes.stream().filter(NodeSnapshot::answering).toList();
        List<NodeSnapshot> healthy = answering.stream().filter(NodeSnapshot::healthy).toList();
        return healthy.isEmpty() ? answering : healthy;
    }

    public Optional<NodeSnapshot> node(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** Whether this node answers the dashboard, even if other nodes cannot reach it. */
    public boolean runs(String id) {
        return node(id).filter(NodeSnapshot::answering).isPresent();
    }
}
