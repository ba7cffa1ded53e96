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

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * P3. n3 is dead. n1 restarts, and its network comes up a little later than its process. From then
 * on n1 and n2 are up and connected, so strict requests must succeed.
 */
@Execution(ExecutionMode.CONCURRENT)
class CutOffStartIsForeverTest {

    @ParameterizedTest(name = "the network is {0} ms late")
    @ValueSource(ints = {2_000, 4_000})
    void twoConnectedOwnersServeStrictRequests(int lateMillis) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Key key = SimClusterSpec.key(0);
        assertThat(script.put(0, key, 2, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
        script.node(2).endFor(SimNode.End.KILL, 10_000_000);
        script.run(3_000);

        script.cut(0, 1);
        script.node(0).endFor(SimNode.End.KILL, 100);
        script.run(lateMillis);
        script.join(0, 1);
        script.run(120_000);

        assertThat(script.get(1, key, 2, QuorumMode.STRICT).getClass())
                .as("after two minutes; n1 is %s", script.node(0).node().catchUp().mayAnswer())
                .isEqualTo(ReadOutcome.Value.class);
    }
}
