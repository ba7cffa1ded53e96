package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot.Link;
import dev.minidynamo.dashboard.cluster.NodeSnapshot.LastReport;
import dev.minidynamo.dashboard.copies.ClusterCopies;
import dev.minidynamo.dashboard.copies.CopyPoller;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a snapshot from each round of answers, and decides the condition of each node. */
public final class SnapshotAssembler {

    /**
     * A running node that misses a poll still counts as answering if its last report is younger
     * than this. On a busy machine, a node can miss a poll although it serves its peers.
     */
    static final long MAX_LATE_MILLIS = 5_000;

    /** The time that a new process gets to answer, and to be noticed by its peers. */
    static final long MAX_START_MILLIS = 15_000;

    /** The time that a resumed process gets to answer, and to be noticed by its peers. */
    private static final long MAX_RESUME_MILLIS = 3_000;

    /**
     * The states of a process that has probably not been restarted since its last report. If such a
     * process does not answer, its links are assumed to have the faults of this report.
     */
    private static final Set<ProcessState> SAME_PROCESS =
            Set.of(ProcessState.UP, ProcessState.PAUSED, ProcessState.UNKNOWN);

    private final CopyPoller copyPoller;
    private final Map<NodeId, LastReport> lastReports = new HashMap<>();

    /** The last time at which each node had no running process, or was no member. */
    private final Map<NodeId, Long> awayMillis = new HashMap<>();

    private final Map<NodeId, NodeSnapshot> previous = new HashMap<>();

    /** The nodes that were starting, or lacked data, in the previous snapshot. */
    private Set<String> recovering = Set.of();

    private long linkFaultMillis;

    public SnapshotAssembler(CopyPoller copyPoller) {
        this.copyPoller = copyPoller;
    }

    /** Returns the next snapshot. {@code reports} has the nodes that answered in this round. */
    public ClusterSnapshot next(
            long now, Ring ring, List<NodeProcessView> views, Map<NodeId, NodeReport> reports) {
        List<NodeId> ids = views.stream().map(NodeProcessView::id).toList();
        Stream.of(lastReports, awayMillis, previous).forEach(map -> map.keySet().retainAll(ids));
        views.forEach(view -> remember(view, reports.get(view.id()), now));
        List<Link> links = links(views, now);
        linkFaultMillis = links.isEmpty() ? linkFaultMillis : now;
        List<NodeSnapshot> nodes = new ArrayList<>();
        for (NodeProcessView view : views) {
            NodeCondition condition = absence(view, ring);
            if (condition == null) {
                condition = conditionOfRunning(view.id(), ring, links, now);
            } else {
                awayMillis.put(view.id(), now);
            }
            NodeSnapshot old = previous.get(view.id());
            long since = old != null && old.condition() == condition ? old.sinceMillis() : now;
            nodes.add(
                    new NodeSnapshot(
                            view,
                            condition,
                            since,
                            lastReport(view.id()),
                            caughtUpMillis(view.id(), now)));
            previous.put(view.id(), nodes.getLast());
        }
        // The copies of another cluster could be newer, and would make the real ones look old.
        nodes.stream()
                .filter(node -> node.report().hasFolderOfOtherCluster())
                .forEach(node -> copyPoller.forget(node.view().id()));
        Ring ringCopy = new Ring(ring);
        ClusterCopies copies =
                copyPoller.assemble(ids, id -> lastReport(id).answering(), ringCopy, now);
        ClusterSnapshot snapshot =
                new ClusterSnapshot(now, ringCopy, nodes, links, copies, linkFaultMillis);
        recovering =
                nodes.stream()
                        .filter(node -> node.hasJustRecovered() && isRecovering(snapshot, node))
                        .map(NodeSnapshot::id)
                        .collect(Collectors.toSet());
        return snapshot;
    }

    private static boolean isRecovering(ClusterSnapshot snapshot, NodeSnapshot node) {
        return node.condition() == NodeCondition.STARTING
                || (node.healthy() && snapshot.lagOf(node).behind());
    }

    /** Returns {@link NodeSnapshot#caughtUpMillis} for the snapshot that is being made. */
    private long caughtUpMillis(NodeId node, long now) {
        NodeSnapshot old = previous.get(node);
        LastReport last = lastReport(node);
        if (old == null || old.lastReport().atMillis() == 0) {
            // The node may have started long before this first report, so use its start time.
            return last.atMillis() - last.uptimeMillis();
        }
        boolean restarted = old.report().startedMillis() != last.report().startedMillis();
        return restarted || recovering.contains(node.value()) ? now : old.caughtUpMillis();
    }

    private void remember(NodeProcessView view, @Nullable NodeReport report, long now) {
        LastReport last = lastReport(view.id());
        if (report != null) {
            lastReports.put(view.id(), new LastReport(report, now, true));
        } else if (view.state() != ProcessState.UP || now - last.atMillis() >= MAX_LATE_MILLIS) {
            lastReports.put(view.id(), new LastReport(last.report(), last.atMillis(), false));
        }
    }

    private LastReport lastReport(NodeId node) {
        return lastReports.getOrDefault(node, LastReport.NOTHING);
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

    /**
     * Returns the condition of a node that cannot serve requests; null for a member whose process
     * runs.
     */
    private @Nullable NodeCondition absence(NodeProcessView view, Ring ring) {
        // A new node has the state STOPPED until its process has been launched.
        boolean launching = view.state() == ProcessState.STOPPED && view.exitStatus() == null;
        if (!ring.members().contains(view.id()) && (view.state().running() || launching)) {
            return NodeCondition.STARTING;
        }
        return switch (view.state()) {
            case STARTING -> NodeCondition.STARTING;
            case PAUSED -> NodeCondition.PAUSED;
            case KILLED, CRASHED, STOPPED -> NodeCondition.DOWN;
            case UNKNOWN -> lastReport(view.id()).answering() ? null : NodeCondition.UNKNOWN;
            case UP -> null;
        };
    }

    private NodeCondition conditionOfRunning(NodeId node, Ring ring, List<Link> links, long now) {
        LastReport own = lastReport(node);
        if (!own.answering()) {
            return whileReturning(node, now).orElse(NodeCondition.SUSPECT);
        }
        String id = node.value();
        List<NodeId> peers = ring.nodes().stream().filter(peer -> !peer.equals(node)).toList();
        List<NodeId> linked =
                peers.stream()
                        .filter(peer ->
                                links.stream().noneMatch(link -> link.cuts(id, peer.value())))
                        .toList();
        if (!peers.isEmpty() && linked.isEmpty()) {
            // The dashboard knows this from the cut links, before the other nodes suspect this
            // node.
            return NodeCondition.CUT_OFF;
        }
        NodeCondition condition = NodeCondition.of(id, own.report(), reportsOf(peers));
        boolean noticed = reportsOf(linked).stream().noneMatch(peer -> peer.suspects(id));
        return noticed ? condition : whileReturning(node, now).orElse(condition);
    }

    private List<NodeReport> reportsOf(List<NodeId> nodes) {
        return nodes.stream()
                .map(this::lastReport)
                .filter(LastReport::answering)
                .map(LastReport::report)
                .toList();
    }

    /**
     * Returns STARTING or PAUSED for a short time after a process has started or resumed, while it
     * may not answer yet or its peers may still suspect it. Otherwise the result is empty.
     */
    private Optional<NodeCondition> whileReturning(NodeId node, long now) {
        NodeSnapshot old = previous.get(node);
        if (old == null || !old.condition().stopped()) {
            return Optional.empty();
        }
        long millis = now - awayMillis.getOrDefault(node, 0L);
        // The state was unknown, so the process may have been running all along. Use its uptime.
        if (old.condition() == NodeCondition.UNKNOWN) {
            NodeReport report = lastReport(node).report();
            millis = report.clock().wallMillis() - report.startedMillis();
        }
        if (old.condition() == NodeCondition.PAUSED) {
            return millis < MAX_RESUME_MILLIS
                    ? Optional.of(NodeCondition.PAUSED)
                    : Optional.empty();
        }
        return millis < MAX_START_MILLIS ? Optional.of(NodeCondition.STARTING) : Optional.empty();
    }
}
