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

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The exception of P14. In a full cart, a write replaces equal values, even if it fails. They are
 * lost if the client repeats it with another value.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class FailedWriteSwallowsEqualValuesTest {

    @ParameterizedTest(name = "milk was acknowledged {0} times")
    @CsvSource({"99, milk tea", "100, tea"})
    void equalValuesAreReplacedOnlyInAFullCart(int times, String left) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
        for (int i = 0; i < times; i++) {
            assertThat(script.write(1, cart, "milk", null))
                    .isInstanceOf(WriteOutcome.Written.class);
        }
        script.run(2_000);
        List.of(1, 2).forEach(other -> script.cut(0, other));
        WriteOutcome failed = script.write(0, cart, "milk", null);
        Siblings again = ((WriteOutcome.Indeterminate) failed).repeatWith();
        assertThat(script.write(1, cart, "tea", again)).isInstanceOf(WriteOutcome.Written.class);
        List.of(1, 2).forEach(other -> script.join(0, other));
        script.run(20_000);

        ReadOutcome.Several read = (ReadOutcome.Several) script.get(2, cart, 3, QuorumMode.SLOPPY);
        assertThat(read.alive().stream().map(v -> new String(v.value(), StandardCharsets.UTF_8)))
                .containsExactly(left.split(" "));
    }
}
