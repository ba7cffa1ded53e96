package dev.minidynamo.dashboard.control;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.client.Polling;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeProcessControl.Action;

import org.springframework.stereotype.Service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Waits until the nodes have noticed an action of {@link ControlService}. The methods throw a
 * {@link ControlException} that says what is missing if this takes too long.
 */
@Service
public final class FaultWaiter {

    /** Long enough for a node to start on a busy machine, and to get its hints. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final ClusterPoller poller;

    FaultWaiter(ClusterPoller poller) {
        this.poller = poller;
    }

    public void awaitNoticed(String node, Action action) {
        await(cluster -> missingAfter(action, node, cluster));
    }

    /** Returns a sentence for each sign that the nodes have not noticed an action yet. */
    static List<String> missingAfter(Action action, String node, ClusterSnapshot cluster) {
        return switch (action) {
            case KILL, PAUSE -> stillSeen(node, runningMembers(cluster).stream(), cluster);
            case RESTART, RESUME -> notYetBack(node, cluster);
        };
    }

    public void awaitSplit() {
        await(cluster ->
                cluster.split().stream()
                        .flatMap(link ->
                                Stream.of(
                                        stillSeen(link.a(), reportOf(link.b(), cluster), cluster),
                                        stillSeen(link.b(), reportOf(link.a(), cluster), cluster)))
                        .flatMap(List::stream)
                        .toList());
    }

    public void awaitSettled() {
        SettledCheck check = new SettledCheck();
        await(cluster -> check.missing(cluster.ring().nodes(), runningMembers(cluster)));
    }

    private void await(Function<ClusterSnapshot, List<String>> missing) {
        List<String> last =
                Polling.atMost(TIMEOUT)
                        .until(() -> missing.apply(poller.snapshot()), List::isEmpty);
        if (!last.isEmpty()) {
            throw new ControlException(
                    "The action was carried out, but after %d s: %s"
                            .formatted(TIMEOUT.toSeconds(), String.join(" ", last)));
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
