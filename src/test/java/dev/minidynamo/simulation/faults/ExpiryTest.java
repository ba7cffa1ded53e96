package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.ListOutcome;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.protocol.Reply.PageEntry;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Values expire by the majority's time, at a node whose own clock is wrong too. */
class ExpiryTest {

    private static final int WRONG = 1;
    private static final long HOUR = 3_600_000;

    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    private void put(Key key, long ttlMillis) {
        WriteOutcome[] outcome = {null};
        ValueToWrite value = new ValueToWrite(new byte[3], Cell.DEFAULT_CONTENT_TYPE, ttlMillis);
        OperationOptions options = new OperationOptions(3, QuorumMode.STRICT, 1_000);
        script.call(0, node -> node.put(key, value, options, o -> outcome[0] = o));
        assertThat(script.runUntil(() -> outcome[0] != null, 3_000)).isTrue();
        assertThat(outcome[0]).isInstanceOf(WriteOutcome.Written.class);
    }

    private List<Key> list(int at) {
        ListOutcome[] outcome = {null};
        Request.ListKeys all = new Request.ListKeys(KeyRange.ALL, false, 10);
        OperationOptions options = new OperationOptions(2, QuorumMode.SLOPPY, 1_000);
        script.call(at, node -> node.list(all, options, o -> outcome[0] = o));
        assertThat(script.runUntil(() -> outcome[0] != null, 3_000)).isTrue();
        return ((ListOutcome.Page) outcome[0]).entries().stream().map(PageEntry::key).toList();
    }

    private long count(int at) {
        return script.node(at).node().store().liveKeys();
    }

    @Test
    void aClockThatIsAheadHidesNoValue() {
        script.node(WRONG).clock.jump(HOUR);
        script.run(3_000);
        Key key = SimClusterSpec.key(0);
        put(key, HOUR / 2);
        for (int node = 0; node < 3; node++) {
            for (QuorumMode mode : QuorumMode.values()) {
                assertThat(script.get(node, key, 2, mode)).isInstanceOf(ReadOutcome.Value.class);
            }
            assertThat(list(node)).containsExactly(key);
            assertThat(count(node)).isEqualTo(1);
        }
    }

    @Test
    void aClockThatIsBehindShowsNoExpiredValue() {
        script.node(WRONG).clock.jump(-HOUR);
        script.run(3_000);
        Key key = SimClusterSpec.key(0);
        put(key, 5_000);
        assertThat(list(WRONG)).containsExactly(key);
        script.run(5_000);
        for (int node = 0; node < 3; node++) {
            for (QuorumMode mode : QuorumMode.values()) {
                assertThat(script.get(node, key, 2, mode)).isInstanceOf(ReadOutcome.NotFound.class);
            }
            assertThat(list(node)).isEmpty();
        }
        script.run(1_000); // The count changes once a second.
        assertThat(List.of(count(0), count(1), count(2))).containsOnly(0L);
    }

    /** The node counts before it has heard the others' clocks. */
    @Test
    void valuesCountAgainOnceAClockIsKnownToBeAhead() {
        Key key = SimClusterSpec.key(0);
        put(key, HOUR / 2);
        script.node(WRONG).clock.jump(HOUR);
        List.of(0, 2).forEach(other -> script.cut(WRONG, other));
        script.node(WRONG).endFor(SimNode.End.KILL, 100);
        assertThat(script.runUntil(() -> script.node(WRONG).node() != null, 3_000)).isTrue();
        assertThat(count(WRONG)).isZero();
        List.of(0, 2).forEach(other -> script.join(WRONG, other));
        script.run(3_000);
        assertThat(count(WRONG)).isEqualTo(1);
    }
}
