package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.LinkFaults;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Sends faults to four nodes that have the real {@link LinkFaults}, but no network. */
class LinkFaultSenderTest {

    private static final int STEPS = 150;
    private static final long SECOND = 1_000_000_000;

    private volatile long nanos;
    private long processes;
    private final List<Node> nodes =
            new ArrayList<>(Stream.of("n1", "n2", "n3", "n4").map(Node::new).toList());
    private final Node n1 = nodes.get(0);
    private final Node n2 = nodes.get(1);
    private final Node n3 = nodes.get(2);
    private final LinkFaultSender sender = newSender();

    private final class Node {
        final NodeId id;
        final NodeApi api = mock(withSettings().stubOnly());
        ProcessState state;
        LinkFaults links;
        long startedMillis;

        /** Whether the node is silent although its agent calls it up, as in a paused container. */
        boolean hangs;

        /** The status of its next answer to an order; 0 if it carries the order out. */
        int nextFailure;

        Node(String name) {
            id = new NodeId(name);
            start(true);
            when(api.status())
                    .thenAnswer(_ ->
                            answers()
                                    ? new NodeResult.Answered<>(report(), answer(200))
                                    : silence());
            when(api.linkFaults()).thenAnswer(_ -> serve(() -> {}));
            when(api.clearLinkFaults()).thenAnswer(_ -> order(links::heal));
            when(api.putLinkFault(any()))
                    .thenAnswer(call -> {
                        NodeApi.LinkRule rule = call.getArgument(0);
                        return order(() ->
                                links.put(
                                        rule.peer(),
                                        rule.drop(),
                                        rule.delayMillis(),
                                        rule.lossPercent(),
                                        rule.seconds()));
                    });
        }

        void start(boolean faultInjection) {
            state = ProcessState.UP;
            hangs = false;
            links = new LinkFaults(faultInjection, () -> nanos);
            startedMillis = ++processes;
        }

        boolean answers() {
            return state == ProcessState.UP && !hangs;
        }

        NodeResult<?> order(Runnable change) {
            int failure = nextFailure;
            nextFailure = 0;
            return failure == 0 ? serve(change) : new NodeResult.Refused<>(answer(failure));
        }

        NodeResult<?> serve(Runnable change) {
            if (!answers()) {
                return silence();
            }
            if (!links.enabled()) {
                return new NodeResult.Refused<>(answer(404));
            }
            change.run();
            return new NodeResult.Answered<>("", answer(200));
        }

        NodeResult<?> silence() {
            return new NodeResult.Silent<>(view().server(), new IOException("silent"));
        }

        ServerAnswer answer(int status) {
            return new ServerAnswer(view().server(), new NodeClient.Response(status, ""));
        }

        NodeProcessView view() {
            return SampleSnapshots.view(id.value(), state, "");
        }

        Map<String, NodeReport.Link> faults() {
            Map<String, NodeReport.Link> faults = new TreeMap<>();
            links.inForce()
                    .forEach((peer, rule) ->
                            faults.put(
                                    peer.value(),
                                    new NodeReport.Link(
                                            rule.drop(),
                                            rule.delayMillis(),
                                            rule.lossPercent(),
                                            links.millisLeft(rule))));
            return faults;
        }

        NodeReport report() {
            return SampleReports.with(Map.of("startedMillis", startedMillis, "links", faults()));
        }
    }

    private LinkFaultSender newSender() {
        ProcessSupervisor supervisor = mock(withSettings().stubOnly());
        NodeClient http = mock(withSettings().stubOnly());
        when(supervisor.views()).thenAnswer(_ -> nodes.stream().map(Node::view).toList());
        nodes.forEach(node -> when(http.at(eq(node.view().server()), any())).thenReturn(node.api));
        return new LinkFaultSender(supervisor, http, () -> nanos);
    }

    /** Does what the dashboard does after each poll. */
    private void poll() {
        if (nodes.stream()
                .map(node ->
                        new NodeSnapshot(
                                node.view(),
                                NodeCondition.UP,
                                0,
                                new NodeSnapshot.LastReport(node.report(), 1, node.answers())))
                .anyMatch(sender::isOutOfLine)) {
            sender.sendMissing();
        }
    }

    private static LinkFaultRequest cut(Node a, Node b) {
        return LinkFaultRequest.cut(a.id.value(), b.id.value());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void afterEachStepAndAPollTheNodesHaveExactlyTheWantedFaults(long seed) {
        Random random = new Random(seed);
        record Wanted(LinkFaultRequest fault, long untilNanos) {}
        Map<Set<NodeId>, Wanted> wanted = new HashMap<>();
        for (int step = 0; step < STEPS; step++) {
            Node node = nodes.get(random.nextInt(nodes.size()));
            Node peer =
                    nodes.get(
                            (nodes.indexOf(node) + random.nextInt(1, nodes.size())) % nodes.size());
            switch (random.nextInt(11)) {
                case 0, 1, 2 -> {
                    LinkFaultRequest fault =
                            new LinkFaultRequest(
                                    node.id,
                                    peer.id,
                                    random.nextBoolean(),
                                    random.nextInt(500),
                                    random.nextInt(50),
                                    random.nextInt(1, 90));
                    sender.put(List.of(fault));
                    wanted.put(
                            Set.of(node.id, peer.id),
                            new Wanted(fault, nanos + fault.seconds() * SECOND));
                }
                case 3, 4 -> node.start(true);
                case 5 -> node.state = ProcessState.KILLED;
                case 6 ->
                        node.state =
                                node.state == ProcessState.UP ? ProcessState.PAUSED : node.state;
                case 7 -> node.hangs = true;
                case 8 -> {
                    node.hangs = false;
                    node.state = node.state == ProcessState.PAUSED ? ProcessState.UP : node.state;
                }
                case 9 -> nanos += random.nextInt(20) * SECOND;
                default -> {
                    sender.clear();
                    wanted.clear();
                }
            }
            poll();

            wanted.values().removeIf(one -> one.untilNanos <= nanos);
            for (Node checked : nodes.stream().filter(Node::answers).toList()) {
                Map<String, NodeReport.Link> expected = new TreeMap<>();
                for (Node other : nodes) {
                    if (other != checked
                            && wanted.get(Set.of(checked.id, other.id))
                                    instanceof Wanted(var fault, long until)) {
                        expected.put(
                                other.id.value(),
                                new NodeReport.Link(
                                        fault.drop(),
                                        fault.delayMillis(),
                                        fault.lossPercent(),
                                        (until - nanos) / 1_000_000));
                    }
                }
                assertThat(checked.faults())
                        .as("%s after step %d", checked.id, step)
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void aFaultThatWasHealedElsewhereIsNotSentToARestartedNode() {
        sender.put(List.of(cut(n1, n2)));
        n1.start(true);
        newSender().clear();

        poll();

        assertThat(n1.faults()).isEmpty();
        assertThat(sender.wanted()).isEmpty();
    }

    @Test
    void aNewNodeDoesNotInheritTheFaultsOfARemovedOneWithItsName() {
        sender.put(List.of(cut(n1, n2), cut(n1, n3)));
        nodes.remove(n3);
        sender.forgetRemovedNodes();
        nodes.add(n3);
        n3.start(true);
        poll();

        assertThat(n3.faults()).isEmpty();
        assertThat(sender.wanted()).containsExactly(cut(n1, n2));
    }

    @Test
    void aRefusedChangeLeavesAllLinksAsTheyWere() {
        n1.start(false);
        n2.start(false);

        assertThatThrownBy(() -> sender.put(List.of(cut(n1, n3), cut(n1, n2))))
                .hasMessage(
                        "n1 was started without fault injection. n2 was started without fault"
                                + " injection.");

        assertThat(n3.faults()).isEmpty();
        assertThat(sender.wanted()).isEmpty();
        assertThat(sender.clear()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"503, true", "400, false"})
    void aBusyNodeGetsAFaultAgainButOneThatRefusesDoesNot(int status, boolean again) {
        n1.nextFailure = status;
        sender.put(List.of(cut(n1, n2)));

        poll();

        assertThat(n1.faults().containsKey("n2")).isEqualTo(again);
        assertThat(sender.wanted()).hasSize(1);
    }

    @Test
    void aFaultOfTwoPausedNodesNamesThem() {
        n1.state = ProcessState.PAUSED;
        n2.state = ProcessState.PAUSED;

        assertThat(sender.put(List.of(cut(n1, n3), cut(n1, n2)))).containsExactly(n1.id, n2.id);
    }
}
