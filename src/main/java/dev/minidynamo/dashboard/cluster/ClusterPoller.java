package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Polling;
import dev.minidynamo.dashboard.copies.CopyPoller;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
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

    /** The time between two polls. The charts have one point for each poll. */
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    /**
     * The timeout of a request to a node. It is shorter than the poll interval, so that a node that
     * does not answer delays the update of the page by less than a second.
     */
    private static final Duration TIMEOUT = Duration.ofMillis(900);

    /**
     * How long {@link #awaitReports} waits at most. A node takes seconds for its first report on a
     * busy machine, because it has to load classes.
     */
    private static final Duration FIRST_REPORT_TIMEOUT = Duration.ofSeconds(20);

    private final Ring ring;
    private final NodeClient http;
    private final ProcessSupervisor supervisor;
    private final CopyPoller copyPoller;
    private final SnapshotAssembler assembler;
    private final List<Consumer<ClusterSnapshot>> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean pollRequested = new AtomicBoolean();
    private volatile ClusterSnapshot snapshot;

    public ClusterPoller(ClusterConfig cluster, ProcessSupervisor supervisor, NodeClient http) {
        this.ring = new Ring(cluster);
        this.supervisor = supervisor;
        this.http = http;
        this.copyPoller = new CopyPoller(http);
        this.assembler = new SnapshotAssembler(copyPoller);
        this.snapshot = assemble(Map.of());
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

    /**
     * Waits until a snapshot has a report of each node whose process is up, so that the dashboard
     * passes requests on to these nodes. Does not wait for a node that has ended or is paused.
     */
    public void awaitReports() {
        ClusterSnapshot _ = pollUntil(this::hasAllReports, FIRST_REPORT_TIMEOUT);
    }

    /** Polls until a snapshot meets a condition, or the time is over. Returns the last snapshot. */
    public ClusterSnapshot pollUntil(Predicate<ClusterSnapshot> condition, Duration timeout) {
        if (!condition.test(snapshot)) {
            Polling.atMost(timeout)
                    .until(() -> {
                        look();
                        return condition.test(snapshot);
                    });
        }
        return snapshot;
    }

    private boolean hasAllReports(ClusterSnapshot cluster) {
        return supervisor.views().stream()
                .noneMatch(node ->
                        node.state() == ProcessState.UP && !cluster.runs(node.id().value()));
    }

    /** Includes a key in the next requests for copies. */
    public void choose(Key key) {
        copyPoller.choose(key);
    }

    /**
     * Asks one node for its copies, and waits for the answer. The copies appear in the next
     * snapshot.
     */
    public void pollCopies(NodeProcessView node) {
        copyPoller.poll(node.id(), node.address(), TIMEOUT);
    }

    /**
     * Polls all nodes, and waits for their answers. Do not rename this class or this method: their
     * names are labels in the released metrics of scheduled tasks.
     */
    @Scheduled(fixedDelay = POLL_INTERVAL_MILLIS)
    public synchronized void look() {
        pollRequested.set(false);
        Map<NodeId, NodeReport> reports = new ConcurrentHashMap<>();
        List<Runnable> requests = new ArrayList<>();
        for (NodeProcessView node : supervisor.views()) {
            requests.add(() -> pollStatus(node, reports));
            requests.add(() -> pollCopies(node));
        }
        AllNodes.forEach(requests, Runnable::run);
        followRing(reports);
        ClusterSnapshot assembled = assemble(reports);
        snapshot = assembled;
        listeners.forEach(listener -> listener.accept(assembled));
    }

    /** If a node reports a newer ring, adopts this ring and its members. */
    private void followRing(Map<NodeId, NodeReport> reports) {
        Membership now = ring.members();
        NodeProcessView newest = null;
        long epoch = now.changes();
        for (NodeProcessView node : supervisor.views()) {
            NodeReport report = reports.get(node.id());
            if (report != null && report.ringEpoch() > epoch && isOfThisCluster(report, reports)) {
                newest = node;
                epoch = report.ringEpoch();
            }
        }
        if (newest == null) {
            return;
        }
        try {
            Membership next =
                    http.at(newest.server(), TIMEOUT).ring().orThrow(IOException::new).members();
            if (next.config().cluster().equals(now.config().cluster())) {
                ring.replaceWith(new Ring(next));
                supervisor.updateMembers(next);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("{} did not report its ring.", newest.id(), e); // the next look() asks again
        }
    }

    /**
     * A node in the folder of another cluster notices that only when its peers answer. Until then,
     * it has not checked its folder either.
     */
    private static boolean isOfThisCluster(NodeReport report, Map<NodeId, NodeReport> all) {
        return !report.hasFolderOfOtherCluster() && (all.size() == 1 || !report.isUnchecked());
    }

    private ClusterSnapshot assemble(Map<NodeId, NodeReport> reports) {
        return assembler.next(System.currentTimeMillis(), ring, supervisor.views(), reports);
    }

    private void pollStatus(NodeProcessView node, Map<NodeId, NodeReport> reports) {
        NodeReport report = http.at(node.server(), TIMEOUT).status().orNull();
        if (report != null) {
            reports.put(node.id(), report);
        }
    }
}
