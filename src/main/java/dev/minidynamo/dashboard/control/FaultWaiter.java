package dev.minidynamo.dashboard.control;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Polling;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot.Link;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.process.ProcessState;

import org.springframework.stereotype.Service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Waits until the nodes have noticed an action of {@link ControlService}, for requests and for
 * scenarios. The methods throw a {@link ControlException} with the reason if this takes too long,
 * or as soon as it can no longer happen, for example because the action has been undone.
 */
@Service
public final class FaultWaiter {

    /** Long enough for a node to start on a busy machine, and to get its hints. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** A node that refuses a request does so at once. */
    private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(1);

    private static final int UNAUTHORIZED = 401;

    /**
     * The state of a wait.
     *
     * @param missing a sentence for each sign that the nodes have not noticed the action yet
     * @param obstacle the reason why further waiting is useless
     */
    private record Progress(List<String> missing, Optional<String> obstacle) {

        boolean isOver() {
            return missing.isEmpty() || obstacle.isPresent();
        }
    }

    private final ClusterPoller poller;
    private final ControlService control;
    private final NodeClient http;

    public FaultWaiter(ClusterPoller poller, ControlService control, NodeClient http) {
        this.poller = poller;
        this.control = control;
        this.http = http;
    }

    public void awaitNoticed(String node, Action action) {
        await(cluster -> {
            List<String> missing = new ArrayList<>(missingAfter(action, node, cluster));
            Optional<NodeSnapshot> own = cluster.node(node);
            if (own.filter(control::lacksLinkFaults).isPresent()) {
                missing.add(node + " has not received the faults of its links.");
            }
            return new Progress(
                    missing,
                    undoing(action, node, cluster).or(() -> own.flatMap(this::refusalOfSecret)));
        });
    }

    /** Returns a clause about what has undone an action, if the node's process shows that. */
    static Optional<String> undoing(Action action, String node, ClusterSnapshot cluster) {
        ProcessState state = cluster.node(node).map(found -> found.view().state()).orElse(null);
        if (state == null) {
            return Optional.of(node + " has been removed since.");
        }
        boolean undone =
                switch (action) {
                    case KILL, PAUSE -> state == ProcessState.UP || state == ProcessState.STARTING;
                    case RESTART, RESUME -> isHalted(state);
                };
        if (!undone) {
            return Optional.empty();
        }
        return Optional.of(
                state == ProcessState.UP || state == ProcessState.STARTING
                        ? node + " was running again before the others had noticed it."
                        : node + " has been " + state.word() + " since.");
    }

    /** Whether a process stays as it is until a user acts. A crashed one is restarted. */
    private static boolean isHalted(ProcessState state) {
        return state == ProcessState.KILLED
                || state == ProcessState.PAUSED
                || state == ProcessState.STOPPED;
    }

    /** Returns a clause if a node runs, but sends no report because it has another secret. */
    private Optional<String> refusalOfSecret(NodeSnapshot node) {
        return node.view().state() == ProcessState.UP
                        && !node.answering()
                        && http.at(node.server(), REFUSAL_TIMEOUT)
                                .status()
                                .isRefusedWith(UNAUTHORIZED)
                ? Optional.of(
                        node.id()
                                + " answers with 401, because its secret is not the one that the"
                                + " dashboard has read at its start.")
                : Optional.empty();
    }

    /** Returns a sentence for each sign that the nodes have not noticed an action yet. */
    static List<String> missingAfter(Action action, String node, ClusterSnapshot cluster) {
        return switch (action) {
            case KILL, PAUSE -> stillSeen(node, runningMembers(cluster).stream(), cluster);
            case RESTART, RESUME -> notYetBack(node, cluster);
        };
    }

    /** Waits until both nodes of each cut link consider each other down. A delay needs no wait. */
    public void awaitNoticed(LinkChange change) {
        List<Link> cuts = change.cuts();
        await(cluster ->
                new Progress(
                        missingAfter(cuts, cluster),
                        cuts.stream()
                                .filter(cut -> !control.isCutOrdered(cut.a(), cut.b()))
                                .findFirst()
                                .map(cut ->
                                        "the cut between %s and %s ended before the nodes had noticed it."
                                                .formatted(cut.a(), cut.b()))));
    }

    private static List<String> missingAfter(List<Link> cuts, ClusterSnapshot cluster) {
        return cuts.stream()
                .flatMap(link ->
                        Stream.of(
                                stillSeen(link.a(), reportOf(link.b(), cluster), cluster),
                                stillSeen(link.b(), reportOf(link.a(), cluster), cluster)))
                .flatMap(List::stream)
                .toList();
    }

    /** Waits until the cluster is settled after all faults have been ended. */
    public void awaitSettled() {
        SettledCheck check = new SettledCheck();
        await(cluster ->
                new Progress(
                        check.missing(cluster.ring().nodes(), runningMembers(cluster)),
                        obstacleToHealing(cluster)));
    }

    private Optional<String> obstacleToHealing(ClusterSnapshot cluster) {
        if (control.hasOrderedLinkFaults()) {
            return Optional.of("a link has been cut or slowed since.");
        }
        return cluster.nodes().stream()
                .filter(node -> cluster.ring().contains(node.view().id()))
                // A member that has handed over its data stops shortly before it leaves the ring.
                .filter(node -> node.view().state() != ProcessState.STOPPED)
                .flatMap(node ->
                        undoing(Action.RESTART, node.id(), cluster)
                                .or(() -> refusalOfSecret(node))
                                .stream())
                .findFirst();
    }

    private void await(Function<ClusterSnapshot, Progress> progress) {
        Progress last =
                Polling.atMost(TIMEOUT)
                        .until(() -> progress.apply(poller.snapshot()), Progress::isOver);
        if (!last.missing.isEmpty()) {
            throw new ControlException(
                    "The action was carried out, but "
                            + last.obstacle.orElse(
                                    "after %d s: %s"
                                            .formatted(
                                                    TIMEOUT.toSeconds(),
                                                    String.join(" ", last.missing))));
        }
    }

    /** A node that has not joined the ring is not watched by the others. */
    private static List<String> stillSeen(
            String node, Stream<NodeReport> observers, ClusterSnapshot cluster) {
        boolean isMember = cluster.ring().nodes().stream().anyMatch(id -> id.value().equals(node));
        return observers
                .filter(observer -> isMember && !observer.considersDown(node))
                .map(observer -> observer.node() + " does not consider " + node + " down.")
                .toList();
    }

    /** Other faults may keep the node from reaching some peers, and from becoming ready. */
    private static List<String> notYetBack(String node, ClusterSnapshot cluster) {
        NodeReport own = reportOf(node, cluster).findFirst().orElse(null);
        if (own == null) {
            return List.of(node + " does not answer.");
        }
        List<NodeReport> reachable =
                runningMembers(cluster).stream()
                        .filter(peer ->
                                !peer.links().containsKey(node)
                                        && !own.links().containsKey(peer.node().value()))
                        .toList();
        List<String> missing = new ArrayList<>();
        for (NodeReport peer : reachable) {
            if (peer.suspects(node) || own.suspects(peer.node().value())) {
                missing.add(node + " and " + peer.node() + " do not see each other as up.");
            }
        }
        if (reachable.size() == cluster.ring().nodes().size()) {
            missing.addAll(SettledCheck.notReady(List.of(own)));
        }
        return List.copyOf(missing);
    }

    private static Stream<NodeReport> reportOf(String node, ClusterSnapshot cluster) {
        return cluster.running()
                .filter(running -> running.id().equals(node))
                .map(NodeSnapshot::report);
    }

    private static List<NodeReport> runningMembers(ClusterSnapshot cluster) {
        return cluster.running()
                .filter(node -> cluster.ring().contains(node.view().id()))
                .map(NodeSnapshot::report)
                .toList();
    }
}
