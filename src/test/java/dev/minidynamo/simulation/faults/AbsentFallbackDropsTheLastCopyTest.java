package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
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

import java.util.List;

/**
 * P1. An owner and a fallback store a write. The owner loses its disk, and the fallback is away for
 * longer than the grace. It returns with the last copy, and must keep it.
 */
@Execution(ExecutionMode.CONCURRENT)
class AbsentFallbackDropsTheLastCopyTest {

    @Test
    void aWriteSurvivesTheLossOfOneDisk() {
        SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Key key = SimClusterSpec.key(0);
        List<Integer> order = script.order(0);
        int owner = order.get(0);
        int fallback = order.get(3);
        order.subList(1, 3).forEach(o -> List.of(owner, fallback).forEach(i -> script.cut(o, i)));
        script.run(4_000);
        assertThat(script.put(owner, key, 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        script.node(fallback).endFor(SimNode.End.KILL, 30_000);
        script.node(owner).endFor(SimNode.End.KILL, 1_000);
        script.node(owner).disk().lose();
        script.cluster.network.links().heal();
        script.run(60_000);

        assertThat(script.get(owner, key, 3, QuorumMode.SLOPPY).getClass())
                .isEqualTo(ReadOutcome.Value.class);
    }
}
