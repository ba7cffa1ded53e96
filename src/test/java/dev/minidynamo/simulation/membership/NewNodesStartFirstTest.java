package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.IntStream;

/**
 * P1, without any failure. nodes.json grows, and all nodes are restarted together. The new nodes
 * have no log to replay, so they are up first, and acknowledge writes on the ring of their file.
 * They must join with these writes.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class NewNodesStartFirstTest {

    @ParameterizedTest(name = "{0} nodes; the old ones need {1} ms")
    @CsvSource({"5, 15000", "7, 5000"})
    void acknowledgedWritesAreKeptAndTheRingGrows(int nodes, int startMillis) {
        SimScript script =
                new SimScript(
                        nodes,
                        nodes - 3,
                        3,
                        2,
                        2,
                        SimClusterSpec.Comparison.ALWAYS,
                        SyncMode.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        assertThat(script.put(0, SimClusterSpec.key(1_000), 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        List.of(0, 1, 2).forEach(old -> script.node(old).endFor(SimNode.End.KILL, startMillis));
        script.cluster.restartWith(new PlanStep.NewRing(0, (1L << nodes) - 1, 0));
        script.run(startMillis - 1_500);

        List<Key> acknowledged =
                IntStream.range(0, 20)
                        .mapToObj(SimClusterSpec::key)
                        .filter(key ->
                                script.put(3, key, 2, QuorumMode.SLOPPY)
                                        instanceof WriteOutcome.Written)
                        .toList();
        script.run(120_000);

        List<Key> lost =
                acknowledged.stream()
                        .filter(key ->
                                script.get(0, key, 3, QuorumMode.STRICT)
                                        instanceof ReadOutcome.NotFound)
                        .toList();
        List<?> ring = script.node(0).node().ring().nodes();
        assertThat(lost.size())
                .as("404 of %d acknowledged; the ring is %s", acknowledged.size(), ring)
                .isZero();
        assertThat(ring).hasSize(nodes);
    }
}
