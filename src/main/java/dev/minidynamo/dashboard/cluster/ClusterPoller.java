package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot.Link;
import dev.minidynamo.dashboard.cluster.NodeSnapshot.LastReport;
import dev.minidynamo.dashboard.copies.ClusterCopies;
import dev.minidynamo.dashboard.copies.CopyPoller;
import dev.minidynamo.dashboard.process.NodeProcessView;
import dev.minidynamo.dashboard.process.ProcessState;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Asks every node for its state and its copies once a second, and immediately after an event of a
 * node's process.
 *
 * <p>All nodes are asked in parallel with a short timeout, so that dead nodes delay the result by
 * less than a second. For a node that does not answer, the page shows the last report and its age,
 * never zeros.
 */
@Component
public final class ClusterPoller {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterPoller.class);

    /** The charts have one point for each poll. */
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    /** Shorter than the interval, so that a silent node does not make the page miss a second. */
    private static final Duration TIMEOUT = Duration.ofMillis(900);

    /**
     * The states of a process that has probably not been restarted since its last report. If such a
     * process does not answer, its links are assumed to have the faults of this report.
     */
    private static final Set<ProcessState> SAME_PROCESS =
            Set.of(ProcessState.UP, ProcessState.PAUSED, ProcessState.UNKNOWN);

    private final Ring ring;
    private final NodeClient http;
    private final ProcessSupervisor supervisor;
    private final CopyPoller copyPoller;
    private final Map<NodeId, LastReport> lastReports = new ConcurrentHashMap<>();
    private final List<Consumer<ClusterSnapshot>> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean pollRequested = new AtomicBoolean();
    private volatile ClusterSnapshot snapshot;

    public ClusterPoller(ClusterConfig cluster, ProcessSupervisor supervisor, NodeClient http) {
        this.ring = new Ring(cluster);
        this.supervisor = supervisor;
        this.http = http;
        this.copyPoller = new CopyPoller(http);
        this.snapshot = new ClusterSnapshot(0, ring, List.of(), List.of());
        this.snapshot = assemble();
        supervisor.onEvent(event -> pollSoon());
    }

    /** Calls {@code listener} with each new snapshot. The listener must not block. */
    public void onSnapshot(Consumer<ClusterSnapshot> listener) {
        listeners.add(listener);
    }

    public Ring ring() {
        return ring;
    }

    public ClusterSnapshot snapshot() {
        return snapshot;
    }

    /**
     * Asks all nodes for their state now instead of at the next regular time. Does not wait for the
     * answers.
     */
    public void pollSoon() {
        if (pollRequested.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().start(this::look);
        }
    }

    /** Includes a key in the next requests for copies. */
    public void choose(Key key) {
        copyPoller.choose(key);
    }

    /** Asks one node for its copies, and waits for the answer. The next snapshot has them. */
    public void pollCopies(NodeProcessView node) {
        copyPoller.poll(node.id(), node.address(), TIMEOUT);
    }

    /**
     * Polls all nodes, and waits for their answers. The names of this class and this method are
     * released, because they are labels of the metrics of scheduled tasks.
     */
    @Scheduled(fixedDelay = POLL_INTERVAL_MILLIS)
    public synchronized void look() {
        pollRequested.set(false);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (NodeProcessView node : supervisor.views()) {
                threads.execute(() -> pollStatus(node));
                threads.execute(() -> pollCopies(node));
            }
        }
        followRing();
        ClusterSnapshot assembled = assemble();
        snapshot = assembled;
        listeners.forEach(listener -> listener.accept(assembled));
    }

    /** If a node reports a newer ring, adopts this ring and its members. */
    private void followRing() {
        Membership now = ring.members();
        NodeProcessView newest = null;
        long epoch = now.changes();
        for (NodeProcessView node : supervisor.views()) {
            LastReport last = lastReport(node.id());
            if (last.answering() && last.report().ringEpoch() > epoch) {
                newest = node;
                epoch = last.report().ringEpoch();
            }
        }
        if (newest == null) {
            return;
        }
        try {
            Membership next =
                    http.getJson(newest.address(), "/debug/ring", RingReport.class, TIMEOUT)
                            .members();
            if (next.config().cluster().equals(now.config().cluster())) {
                ring.replaceWith(new Ring(next));
                supervisor.updateMembers(next.config());
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("{} did not report its ring.", newest.id(), e); // the next look() asks again
        }
    }

    private void pollStatus(NodeProcessView node) {
        NodeReport report = http.status(node.address(), TIMEOUT);
        LastReport before = lastReport(node.id());
        lastReports.put(
                node.id(),
                report == null
                        ? new LastReport(before.report(), before.atMillis(), false)
                        : new LastReport(report, System.currentTimeMillis(), true));
    }

    private LastReport lastReport(NodeId node) {
        return lastReports.getOrDefault(node, LastReport.NOTHING);
    }

    private ClusterSnapshot assemble() {
        long now = System.currentTimeMillis();
        List<NodeProcessView> views = supervisor.views();
        List<Link> links = links(views, now);
        List<NodeSnapshot> nodes = new ArrayList<>();
        for (NodeProcessView view : views) {
            NodeCondition condition = condition(view, links);
            long since =
                    snapshot.node(view.id().value())
                            .filter(old -> old.condition() == condition)
                            .map(NodeSnapshot::sinceMillis)
                            .orElse(now);
            nodes.add(new NodeSnapshot(view, condition, since, lastReport(view.id())));
        }
        Ring ringCopy = new Ring(ring);
        ClusterCopies copies =
                copyPoller.assemble(
                        views.stream().map(NodeProcessView::id).toList(), ringCopy, now);
        long linkFaultMillis = links.isEmpty() ? snapshot.linkFaultMillis() : now;
        return new ClusterSnapshot(now, ringCopy, nodes, links, copies, linkFaultMillis);
    }

    /**
     * Returns the link faults that the nodes report. A fault that both ends of a link report is
     * listed once.
     */
    private List<Link> links(List<NodeProcessView> views, long now) {
        List<Link> links = new ArrayList<>();
        for (NodeProcessView view : views) {
            String id = view.id().value();
            LastReport known = lastReport(view.id());
            boolean sameProcess = known.answering() || SAME_PROCESS.contains(view.state());
            known.report()
                    .links()
                    .forEach((peer, fault) -> {
                        long until = known.atMillis() + fault.leftMillis();
                        boolean listed = links.stream().anyMatch(link -> link.joins(id, peer));
                        if (sameProcess && until > now && !listed) {
                            links.add(new Link(id, peer, fault, until));
                        }
                    });
        }
        return links;
    }

    private NodeCondition condition(NodeProcessView view, List<Link> links) {
        if (!ring.members().contains(view.id()) && view.state().running()) {
            return NodeCondition.STARTING;
        }
        boolean answers = lastReport(view.id()).answering();
        return switch (view.state()) {
            case STARTING -> NodeCondition.STARTING;
            case PAUSED -> NodeCondition.PAUSED;
            case KILLED, CRASHED, STOPPED -> NodeCondition.DOWN;
            case UNKNOWN ->
                    answers ? conditionOfAnswering(view.id(), links) : NodeCondition.UNKNOWN;
            case UP -> answers ? conditionOfAnswering(view.id(), links) : NodeCondition.SUSPECT;
        };
    }

    private NodeCondition conditionOfAnswering(NodeId node, List<Link> links) {
        String id = node.value();
        List<NodeId> peers = ring.nodes().stream().filter(peer -> !peer.equals(node)).toList();
        Predicate<NodeId> cut =
                peer -> links.stream().anyMatch(link -> link.cuts(id, peer.value()));
        if (!peers.isEmpty() && peers.stream().allMatch(cut)) {
            return NodeCondition.CUT_OFF; // known before the other nodes suspect this node
        }
        List<LastReport> others =
                peers.stream().map(this::lastReport).filter(LastReport::answering).toList();
        return NodeCondition.of(
                id, lastReport(node).report(), others.stream().map(LastReport::report).toList());
    }
}
