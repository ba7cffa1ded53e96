package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("A node starts while it reaches none of its peers (P5, P13)")
class CutOffStartTest {

    private static final Key KEY = SimClusterSpec.key(0);

    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    @BeforeEach
    void observeNothing() {
        script.cluster.setListener(new SimClusterListener() {});
    }

    private ReadEligibility mayAnswer(int node) {
        return script.node(node).node().catchUp().mayAnswer();
    }

    private void write() {
        assertThat(script.put(0, KEY, 2, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("An old backup does not count until it was compared")
    void anOldBackupDoesNotCountUntilItWasCompared() {
        script.run(1_000);
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.OLD_BACKUP, 0, 0, 5_000, 0));
        script.run(100);
        List.of(0, 1).forEach(other -> script.cut(2, other));
        write();
        script.run(4_500);
        script.cut(0, 1); // so that n1 starts alone
        script.run(6_000);
        script.join(0, 2); // n2, which knows better, is still cut off
        for (int i = 0; i < 30; i++) {
            script.run(200);
            assertThat(script.get(0, KEY, 2, QuorumMode.STRICT))
                    .isInstanceOf(ReadOutcome.Unavailable.class);
        }
        script.join(0, 1);
        script.join(1, 2);
        assertThat(script.runUntil(() -> mayAnswer(0) == ReadEligibility.YES, 5_000)).isTrue();
        assertThat(script.get(0, KEY, 2, QuorumMode.STRICT)).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("A backup by the manual is recognised although no peer remembers the node")
    void aBackupByTheManualNeedsNoPeerThatRemembersIt() {
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.MANUAL_BACKUP, 0, 0, 2_000, 0));
        List.of(0, 1).forEach(other -> script.cut(2, other));
        write();
        script.node(1).endFor(SimNode.End.KILL, 30_000);
        script.node(2).endFor(SimNode.End.KILL, 2_000);
        script.run(2_100);
        script.cluster.network.links().heal();
        script.run(5_000);

        assertThat(mayAnswer(0)).isEqualTo(ReadEligibility.AWAY);
        assertThat(script.get(0, KEY, 2, QuorumMode.STRICT))
                .isInstanceOf(ReadOutcome.Unavailable.class);
    }

    /** n1 starts from a backup that lacks the last write, while n2 and n3 are down for a while. */
    private void startABackupAlone() {
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.MANUAL_BACKUP, 0, 0, 2_000, 0));
        List.of(0, 1).forEach(other -> script.cut(2, other));
        write();
        script.node(1).endFor(SimNode.End.KILL, 60_000);
        script.node(2).endFor(SimNode.End.KILL, 10_000);
        script.run(7_000);
        script.cluster.network.links().heal();
    }

    @Test
    @DisplayName(
            "P3: a backup that is alone returns its values, but says of no key that it is missing")
    void aBackupThatIsAloneReturnsOnlyWhatItHas() {
        Key older = SimClusterSpec.key(1);
        script.put(0, older, 3, QuorumMode.STRICT);
        startABackupAlone();

        assertThat(script.get(0, older, 1, QuorumMode.SLOPPY))
                .isInstanceOf(ReadOutcome.Value.class);
        assertThat(script.get(0, KEY, 1, QuorumMode.SLOPPY))
                .isInstanceOf(ReadOutcome.Unavailable.class);
    }

    @Test
    @DisplayName("A backup is still recognised if it restarts before it has met a peer")
    void aBackupIsRecognisedAfterAnotherRestart() {
        startABackupAlone();
        script.node(0).endFor(SimNode.End.KILL, 100);
        script.run(20_000);

        assertThat(script.get(0, KEY, 2, QuorumMode.STRICT))
                .isInstanceOf(ReadOutcome.Unavailable.class);
        assertThat(script.runUntil(() -> mayAnswer(0) == ReadEligibility.YES, 60_000)).isTrue();
    }

    @Test
    @DisplayName("P3: the only node that is left answers sloppy reads after its restart")
    void theOnlyNodeThatIsLeftAnswersSloppyReads() {
        write();
        script.run(1_000);
        List.of(1, 2).forEach(node -> script.node(node).endFor(SimNode.End.KILL, 100_000));
        script.node(0).endFor(SimNode.End.KILL, 100);
        script.run(5_000);
        assertThat(mayAnswer(0)).isEqualTo(ReadEligibility.CUT_OFF);
        assertThat(script.get(0, KEY, 1, QuorumMode.SLOPPY)).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: nodes that start one after the other do not wait for one that is dead")
    void nodesThatStartInTurnDoNotWaitForOneThatIsDead() {
        write();
        script.run(1_000);
        script.node(2).endFor(SimNode.End.KILL, 1_000_000);
        script.node(1).endFor(SimNode.End.KILL, 10_000);
        script.node(0).endFor(SimNode.End.KILL, 100);
        script.run(9_000);
        assertThat(mayAnswer(0)).isEqualTo(ReadEligibility.CUT_OFF);
        script.run(6_000);
        assertThat(script.get(0, KEY, 2, QuorumMode.STRICT)).isInstanceOf(ReadOutcome.Value.class);
    }
}
