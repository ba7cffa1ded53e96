package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/**
 * New r and w apply once every member that the file lists has them, even if the leader of changes
 * has joined without a file.
 */
@Execution(ExecutionMode.CONCURRENT)
class LeaderWithoutAFileTest {

    @Test
    void theQuorumsOfTheFileComeToHold() {
        SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        script.node(0).endFor(SimNode.End.KILL, 10_000);
        script.node(0).disk().lose();
        script.run(3_000);
        assertThat(script.change(1, now -> now.without(SimClusterSpec.id(0)))).isEmpty();
        script.run(12_000);
        assertThat(script.change(1, now -> now.with(SimClusterSpec.member(0)))).isEmpty();
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3), 30_000)).isTrue();

        List<Integer> listed = List.of(1, 2, 3);
        script.restart(listed, listed, 3, 1, 3);
        script.run(120_000);

        assertThat(script.node(1).node().ring().members().config().w()).isEqualTo(3);
    }
}
