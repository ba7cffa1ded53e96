package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.BatchLine;
import dev.minidynamo.store.coordinator.BatchListener;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimBulkClient;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** P2 and P6: a client gives up a write at the paused n1, and then writes through n2. */
class AbandonedWriteTest {

    private static final Key KEY = SimClusterSpec.key(0);
    private static final ValueToWrite ABANDONED =
            new ValueToWrite(
                    "abandoned".getBytes(StandardCharsets.UTF_8), Cell.DEFAULT_CONTENT_TYPE, 0);

    /** Outlasts the pauses, so that only the deadline can end a write. */
    private static final long TIMEOUT_MILLIS = 30_000;

    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    enum Write {
        PUT,
        DELETE,
        BATCH;

        void send(QuorumCoordinator coordinator, OperationOptions options) {
            switch (this) {
                case PUT -> coordinator.put(KEY, ABANDONED, options, _ -> {});
                case DELETE -> coordinator.delete(KEY, options, _ -> {});
                case BATCH ->
                        coordinator.batch(
                                List.of(new BatchLine.Store(KEY, ABANDONED, options)),
                                new BatchListener() {});
            }
        }
    }

    @BeforeEach
    void checkNothingElse() {
        script.cluster.setListener(new SimClusterListener() {});
    }

    private OperationOptions withDeadline(QuorumMode mode) {
        long now = script.node(0).node().coordinator().versionMillis();
        return new OperationOptions(2, mode, TIMEOUT_MILLIS)
                .withDeadline(now + SimBulkClient.DEADLINE_MILLIS);
    }

    /** Gives up, writes through n2, and resumes n1; returns whether this write is read then. */
    private boolean laterWriteWins() {
        script.run(SimBulkClient.GIVE_UP_MILLIS);
        script.write(1, KEY, "later", null);
        script.node(0).resume();
        script.run(5_000);
        return script.get(2, KEY, 3, QuorumMode.SLOPPY) instanceof ReadOutcome.Value found
                && new String(found.cell().value(), StandardCharsets.UTF_8).equals("later");
    }

    private void sendToPausedNode(Write write, OperationOptions options) {
        script.node(0).pause(TIMEOUT_MILLIS);
        script.call(0, coordinator -> write.send(coordinator, options));
    }

    @ParameterizedTest
    @EnumSource
    void aWriteThatHasWaitedAtAPausedNodeDoesNotWin(Write write) {
        sendToPausedNode(write, withDeadline(QuorumMode.SLOPPY));
        assertThat(laterWriteWins()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aWriteWhoseNodeIsPausedBetweenItsArrivalAndItsVersionDoesNotWin(Write write) {
        OperationOptions options = withDeadline(QuorumMode.STRICT);
        script.cluster.network.links().slow(1, 0, 100);
        script.cluster.network.links().slow(2, 0, 100);
        script.call(0, coordinator -> write.send(coordinator, options));
        script.run(50);
        script.node(0).pause(TIMEOUT_MILLIS);
        assertThat(laterWriteWins()).isTrue();
    }

    @Test
    void withoutADeadlineItWins() {
        sendToPausedNode(Write.PUT, new OperationOptions(2, QuorumMode.SLOPPY, TIMEOUT_MILLIS));
        assertThat(laterWriteWins()).isFalse();
    }

    /** The write gets the last version that its deadline allows, and only n1 stores it in time. */
    @ParameterizedTest
    @CsvSource({"500, true", "600, false"})
    void theClockOfTheNextNodeMayBeBehindByTheAllowedDrift(long behindMillis, boolean laterWins) {
        script.node(1).clock.jump(-behindMillis);
        OperationOptions options = withDeadline(QuorumMode.SLOPPY);
        script.cluster.after(
                SimBulkClient.DEADLINE_MILLIS - 1,
                () -> {
                    script.cut(0, 1);
                    script.cut(0, 2);
                    script.call(0, coordinator -> Write.PUT.send(coordinator, options));
                });
        script.cluster.after(
                SimBulkClient.GIVE_UP_MILLIS + 1_000, script.cluster.network.links()::heal);
        assertThat(laterWriteWins()).isEqualTo(laterWins);
    }
}
