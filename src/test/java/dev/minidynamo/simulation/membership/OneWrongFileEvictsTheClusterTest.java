package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

/**
 * P1. Five healthy nodes. Some of them are started with a wrong nodes.json, which lists only them.
 */
@Execution(ExecutionMode.CONCURRENT)
class OneWrongFileEvictsTheClusterTest {

    @Test
    void oneNodeCannotRemoveFourThatAnswer() {
        SimScript script = fiveNodes();
        List<Key> keys = IntStream.range(0, 100).mapToObj(SimClusterSpec::key).toList();
        keys.forEach(key ->
                assertThat(script.put(0, key, 3, QuorumMode.STRICT))
                        .isInstanceOf(WriteOutcome.Written.class));

        script.restartAlone(List.of(3), 1, 1, 1);
        script.run(10_000);
        List<Integer> all = List.of(0, 1, 2, 3, 4);
        script.restart(all, all, 3, 2, 2);
        script.run(60_000);

        long missing =
                keys.stream()
                        .map(key -> script.get(3, key, 1, QuorumMode.STRICT))
                        .filter(read -> read instanceof ReadOutcome.NotFound)
                        .count();
        assertThat(missing)
                .as("keys with 404; n1 has the ring %s", script.node(0).node().ring().nodes())
                .isZero();
    }

    private static SimScript fiveNodes() {
        SimScript script = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        return script;
    }

    @Test
    void oneNodeCannotRemoveFourThatHaveNotStartedYet() {
        SimScript script = fiveNodes();
        List.of(0, 1, 2, 4).forEach(node -> script.node(node).endFor(SimNode.End.KILL, 100_000));
        script.restartAlone(List.of(3), 1, 1, 1);
        script.run(20_000);

        NodeStatus status = script.node(3).node().status();
        assertThat(script.node(3).node().ring().nodes()).hasSize(5);
        assertThat(status.nodesFileRefusal())
                .startsWith(
                        "nodes.json is refused, because it would remove [n1, n2, n3, n5], which are"
                                + " most");
        assertThat(status.events()).extracting(NodeEvent::text).contains(status.nodesFileRefusal());
    }

    @Test
    void threeNodesRemoveTwoOnlyWhenTheseAreDown() {
        SimScript script = fiveNodes();
        script.restartAlone(List.of(0, 1, 2), 3, 2, 2);
        script.run(20_000);
        assertThat(script.node(0).node().ring().nodes()).hasSize(5);
        assertThat(script.node(0).node().status().nodesFileRefusal())
                .contains("[n4, n5] with data that only they may hold");

        List.of(3, 4).forEach(node -> script.node(node).endFor(SimNode.End.KILL, 100_000));
        assertThat(script.runUntil(() -> script.node(0).node().ring().nodes().size() == 3, 10_000))
                .isTrue();
        assertThat(script.node(0).node().status().nodesFileRefusal()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void anEmptyNodeThatHasStartedAClusterOfItsOwnReturnsToTheRealOne(int node) {
        SimScript script = fiveNodes();
        List<Integer> others =
                IntStream.range(0, 5).filter(other -> other != node).boxed().toList();
        others.forEach(other -> script.cut(node, other));
        script.restartAlone(List.of(node), 1, 1, 1);
        script.node(node).disk().lose();
        script.run(5_000);
        assertThat(script.node(node).node().ring().members().epoch()).isZero();

        script.cluster.network.links().heal();
        script.run(5_000);
        assertThat(script.cluster.nodes).allMatch(each -> each.node().ring().nodes().size() == 5);
    }
}
