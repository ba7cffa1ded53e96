package dev.minidynamo.simulation.siblings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

@DisplayName("P14: a write of a cart that no owner has stored replaces nothing")
class UnstoredCartWriteTest {

    private final Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    UnstoredCartWriteTest() {
        script.cluster.setListener(new SimClusterListener() {});
    }

    private void isWritten(int at, Key key, String text, Siblings context) {
        assertThat(script.write(at, key, text, context)).isInstanceOf(WriteOutcome.Written.class);
    }

    private Siblings held() {
        return ((ReadOutcome.Several) script.get(0, cart, 3, QuorumMode.SLOPPY)).held();
    }

    private List<String> values() {
        return held().values().stream()
                .map(v ->
                        new String(
                                v.value(),
                                0,
                                Math.min(8, v.value().length),
                                StandardCharsets.UTF_8))
                .toList();
    }

    private void fillDisks(int... nodes) {
        for (int i : nodes) {
            script.node(i).disk().setCapacityBytes(script.node(i).disk().usedBytes());
        }
        for (int i = 0; i < 200; i++) {
            script.put(i % 3, SimClusterSpec.key(1000 + i), 2, QuorumMode.STRICT);
        }
    }

    @Test
    void aRefusedWriteReplacesNothing() {
        isWritten(0, cart, "milk", null);
        Siblings context = held().context();
        isWritten(1, cart, "x".repeat(600_000), null);
        script.run(1_000);
        assertThat(script.write(0, cart, "y".repeat(600_000), context))
                .isInstanceOf(WriteOutcome.Conflict.class);
        isWritten(0, cart, "bread", null);
        script.run(3_000);
        assertThat(values()).contains("milk", "bread");
    }

    @Test
    void aWriteThatNobodyStoredReplacesNothingAfterPruning() {
        isWritten(0, cart, "milk", null);
        Siblings context = held().context();
        for (int i = 0; i < 17; i++) {
            isWritten(0, cart, "t" + i, null);
        }
        fillDisks(0, 1, 2);
        assertThat(script.write(0, cart, "cake", context))
                .isInstanceOf(WriteOutcome.DiskFull.class);
        script.run(1_000);
        script.cluster.nodes.forEach(node -> node.disk().setCapacityBytes(Long.MAX_VALUE));
        script.run(3_000);
        isWritten(1, cart, "tea", null);
        script.run(25_000);
        assertThat(held().seen()).isEmpty();
        assertThat(values()).contains("milk").doesNotContain("cake");
        isWritten(0, cart, "bread", null);
        script.run(3_000);
        assertThat(values()).as("after bread").contains("milk", "bread");
    }
}
