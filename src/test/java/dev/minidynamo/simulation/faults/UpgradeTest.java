package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Strict requests while some nodes still run the released version, which speaks the same messages
 * but stamps a strict write by its own clock, and again if something newer was there.
 */
class UpgradeTest {

    private static final int QUORUM = 2;
    private static final Key KEY = SimClusterSpec.key(0);

    /** Where no node is a fallback, one of its rounds is what a sloppy write is today. */
    private static WriteOutcome releasedPut(SimScript script, int at) {
        WriteOutcome first = script.put(at, KEY, QUORUM, QuorumMode.SLOPPY);
        boolean superseded =
                first.replicas().stream().anyMatch(answer -> answer.answer() == Kind.SUPERSEDED);
        return superseded ? script.put(at, KEY, QUORUM, QuorumMode.SLOPPY) : first;
    }

    @Test
    @DisplayName("P5: a strict read finds the last write, whichever version wrote it")
    void aStrictReadFindsTheLastWriteOfEitherVersion() {
        SimScript script = new SimScript(3, 3, QUORUM, QUORUM, SimClusterSpec.Comparison.NEVER);
        script.node(0).clock.jump(-200);
        script.node(1).clock.jump(200);
        for (int i = 0; i < 60; i++) {
            int writer = i % 3;
            int reader = (i + 1 + i / 3 % 2) % 3;
            int missed = (i + 2) % 3;
            script.cut(writer, missed);
            WriteOutcome outcome =
                    i / 3 % 2 == 0
                            ? releasedPut(script, writer)
                            : script.put(writer, KEY, QUORUM, QuorumMode.STRICT);
            script.join(writer, missed);
            assertThat(outcome).isInstanceOf(WriteOutcome.Written.class);
            Version written = ((WriteOutcome.Written) outcome).version();
            assertThat(script.get(reader, KEY, QUORUM, QuorumMode.STRICT))
                    .isInstanceOfSatisfying(
                            ReadOutcome.Value.class,
                            value -> assertThat(value.cell().version()).isEqualTo(written));
        }
    }
}
