package dev.minidynamo.simulation.siblings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * P3, P14. Four nodes are split two against two. A client adds values that expire at once, so the
 * cart never has more than three. The expired ones must not fill the fallback's hint.
 */
@Execution(ExecutionMode.CONCURRENT)
class ExpiredValuesFillACartsHintTest {

    @Test
    void aNearlyEmptyCartTakesWrites() {
        SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
        List<Integer> order =
                SimClusterSpec.order(SimCluster.ring(script.cluster.spec.config()), cart);
        int owner = order.get(0);
        for (int other : order.subList(1, 3)) {
            List.of(owner, order.get(3)).forEach(one -> script.cut(one, other));
        }
        script.run(4_000);

        Map<String, Integer> outcomes = new TreeMap<>();
        OperationOptions options = new OperationOptions(2, QuorumMode.SLOPPY, 1_000);
        for (int i = 0; i < 150; i++) {
            ValueToWrite value =
                    new ValueToWrite(("t" + i).getBytes(StandardCharsets.UTF_8), "a/b", 1_000);
            script.call(
                    owner,
                    node ->
                            node.put(
                                    cart,
                                    value,
                                    options,
                                    o ->
                                            outcomes.merge(
                                                    o.getClass().getSimpleName(),
                                                    1,
                                                    Integer::sum)));
            script.run(500);
        }

        Cell held = ((Reply.Found) script.node(owner).node().store().read(cart)).cell();
        assertThat(Siblings.of(held).values()).hasSizeLessThanOrEqualTo(3);
        assertThat(outcomes).isEqualTo(Map.of("Written", 150));
    }
}
