package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.ListOutcome;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;

@DisplayName("P3, P8: clocks that were ahead are right again")
class ClocksSetBackTest {

    private static final long TEN_MINUTES = 600_000;
    private static final long YEAR = 31_536_000_000L;

    private static Version written(WriteOutcome outcome) {
        assertThat(outcome).isInstanceOf(WriteOutcome.Written.class);
        return ((WriteOutcome.Written) outcome).version();
    }

    /** Every node takes writes, and all read what was written last. */
    private static void isWritableEverywhere(SimScript script, Key key) {
        for (int at = 0; at < script.cluster.nodes.size(); at++) {
            for (QuorumMode mode : QuorumMode.values()) {
                Version last = written(script.put(at, key, 2, mode));
                for (int reader = 0; reader < script.cluster.nodes.size(); reader++) {
                    assertThat(script.get(reader, key, 2, QuorumMode.STRICT))
                            .isInstanceOfSatisfying(
                                    ReadOutcome.Value.class,
                                    value -> assertThat(value.cell().version()).isEqualTo(last));
                }
            }
        }
    }

    private static void setRight(SimScript script, long aheadMillis) {
        script.cluster.nodes.forEach(node -> node.clock.jump(-aheadMillis));
    }

    @ParameterizedTest
    @ValueSource(longs = {TEN_MINUTES, YEAR})
    @DisplayName("All nodes were ahead, and start again: writes go on, above what is there")
    void writesGoOnAfterARestart(long aheadMillis) {
        SimScript script = SimScript.withClocksAhead(3, 3, 2, 2, aheadMillis);
        script.cluster.nodes.forEach(SimNode::boot);
        script.run(6_000);
        written(script.put(0, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY));
        for (int restart = 0; restart < 2; restart++) {
            script.cluster.nodes.forEach(node -> node.endFor(SimNode.End.KILL, 100));
            if (restart == 0) {
                setRight(script, aheadMillis);
            }
            script.run(3_000);
            isWritableEverywhere(script, SimClusterSpec.key(0));
            isWritableEverywhere(script, SimClusterSpec.key(1));
        }
    }

    @Test
    @DisplayName("The clocks are set while the nodes run, one after the other")
    void writesGoOnWhileTheClocksAreSet() {
        SimScript script = SimScript.withClocksAhead(3, 3, 2, 2, TEN_MINUTES);
        script.cluster.nodes.forEach(SimNode::boot);
        script.run(6_000);
        written(script.put(0, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY));
        for (SimNode node : script.cluster.nodes) {
            node.clock.jump(-TEN_MINUTES);
            script.run(2_000);
        }
        isWritableEverywhere(script, SimClusterSpec.key(0));
    }

    @Test
    @DisplayName("Few nodes took a write while they were alone and ahead: later writes win over it")
    void laterWritesWinOverThoseOfAFewNodes() {
        SimScript script = SimScript.withClocksAhead(5, 3, 2, 2, YEAR);
        int first = script.order(0).get(0);
        int second = script.order(0).get(1);
        script.node(first).boot();
        script.node(second).boot();
        script.run(15_000);
        Version early = written(script.put(first, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY));
        setRight(script, YEAR);
        script.cluster.nodes.forEach(node -> node.endFor(SimNode.End.KILL, 100));
        script.run(6_000);
        isWritableEverywhere(script, SimClusterSpec.key(0));
        assertThat(
                        script.node(script.order(0).get(2))
                                .node()
                                .store()
                                .version(SimClusterSpec.key(0)))
                .isGreaterThan(early);
    }

    /**
     * Three nodes that have written while they were a year ahead, and have the right time again.
     */
    private static SimScript afterAYearAhead() {
        SimScript script = SimScript.withClocksAhead(3, 3, 2, 2, YEAR);
        script.cluster.nodes.forEach(SimNode::boot);
        script.run(6_000);
        written(script.put(0, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY));
        setRight(script, YEAR);
        script.run(3_000);
        return script;
    }

    private static void putFor(SimScript script, Key key, String text, long ttlMillis) {
        WriteOutcome[] outcome = {null};
        ValueToWrite value =
                new ValueToWrite(text.getBytes(StandardCharsets.UTF_8), "text/plain", ttlMillis);
        OperationOptions options = new OperationOptions(2, QuorumMode.SLOPPY, 1_000);
        script.call(0, coordinator -> coordinator.put(key, value, options, o -> outcome[0] = o));
        assertThat(script.runUntil(() -> outcome[0] != null, 2_000)).isTrue();
        written(outcome[0]);
    }

    @Test
    @DisplayName("A value lives as long as it is to, whatever its timestamp says")
    void aValueLivesAsLongAsItIsTo() {
        SimScript script = afterAYearAhead();
        putFor(script, SimClusterSpec.key(1), "short", 5_000);
        assertThat(script.get(1, SimClusterSpec.key(1), 2, QuorumMode.STRICT))
                .isInstanceOf(ReadOutcome.Value.class);
        script.run(6_000);
        assertThat(script.get(1, SimClusterSpec.key(1), 2, QuorumMode.STRICT))
                .isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    @DisplayName("P14: of two values that are to live for a while both stay")
    void siblingsLiveAsLongAsTheyAreTo() {
        SimScript script = afterAYearAhead();
        script.cluster.setListener(
                new SimClusterListener() {}); // which would look for ordinary keys
        Key key = Key.utf8(SimClusterSpec.SIBLINGS + 1);
        putFor(script, key, "milk", 5_000);
        putFor(script, key, "bread", 5_000);
        assertThat(script.get(1, key, 2, QuorumMode.SLOPPY))
                .isInstanceOfSatisfying(
                        ReadOutcome.Several.class,
                        several -> assertThat(several.alive()).hasSize(2));
        script.run(6_000);
        assertThat(script.get(1, key, 2, QuorumMode.SLOPPY))
                .isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    @DisplayName("P4: a read still repairs a replica that missed a write")
    void aReadStillRepairsAReplica() {
        SimScript script = afterAYearAhead();
        script.cluster.nodes.forEach(node -> {
            node.node().antiEntropy().setEnabled(false);
            node.node().hints().setPaused(true);
        });
        script.cut(0, 2);
        Version last = written(script.put(0, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY));
        script.join(0, 2);
        script.run(5_000);
        assertThat(script.node(2).node().store().version(SimClusterSpec.key(0))).isLessThan(last);
        script.get(1, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY);
        script.run(1_000);
        assertThat(script.node(2).node().store().version(SimClusterSpec.key(0))).isEqualTo(last);
    }

    @Test
    @DisplayName("What was deleted is not listed")
    void whatWasDeletedIsNotListed() {
        SimScript script = afterAYearAhead();
        written(script.put(0, SimClusterSpec.key(1), 2, QuorumMode.SLOPPY));
        written(script.delete(0, SimClusterSpec.key(0), 2));
        ListOutcome[] outcome = {null};
        script.call(
                1,
                coordinator ->
                        coordinator.list(
                                new Request.ListKeys(KeyRange.ALL, false, 10),
                                new OperationOptions(2, QuorumMode.SLOPPY, 1_000),
                                o -> outcome[0] = o));
        assertThat(script.runUntil(() -> outcome[0] != null, 2_000)).isTrue();
        assertThat(((ListOutcome.Page) outcome[0]).entries())
                .extracting(Reply.PageEntry::key)
                .containsExactly(SimClusterSpec.key(1));
    }

    @Test
    @DisplayName("P8: a node that was ahead while it was alone, and wrote nothing, is not followed")
    void theClockOfANodeThatWroteNothingIsNotFollowed() {
        SimScript script = SimScript.withClocksAhead(3, 3, 2, 2, YEAR);
        script.node(0).boot();
        script.run(15_000);
        script.put(0, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY);
        setRight(script, YEAR);
        script.cluster.nodes.forEach(node -> node.endFor(SimNode.End.KILL, 100));
        script.run(6_000);
        long now = SimClock.START_MILLIS + script.cluster.loop.nowMillis();
        assertThat(written(script.put(0, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY)).wallMillis())
                .isLessThan(now + 5_000);
    }

    @Test
    @DisplayName("P8: a node that is back at once stamps nothing that older versions would refuse")
    void whoIsBackAtOnceIsNotAhead() {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        for (SimNode node : script.cluster.nodes) {
            node.endFor(SimNode.End.KILL, 100);
            assertThat(script.runUntil(() -> node.node() != null, 1_000)).isTrue();
            WriteOutcome[] outcome = {null};
            ValueToWrite value = new ValueToWrite(new byte[1], "text/plain", 0);
            OperationOptions patient = new OperationOptions(2, QuorumMode.SLOPPY, 5_000);
            script.call(
                    node.index,
                    coordinator ->
                            coordinator.put(
                                    SimClusterSpec.key(0), value, patient, o -> outcome[0] = o));
            assertThat(script.runUntil(() -> outcome[0] != null, 6_000)).isTrue();
            long now = SimClock.START_MILLIS + script.cluster.loop.nowMillis();
            assertThat(written(outcome[0]).wallMillis()).isLessThan(now + 500);
        }
    }
}
