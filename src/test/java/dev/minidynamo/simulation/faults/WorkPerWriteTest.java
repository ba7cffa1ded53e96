package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.merkle.AntiEntropyOptions;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The work for a write does not grow with the number of hints, keys or tombstones. Work is counted
 * as the events of the simulator and the entries that searches of an index go through.
 */
@Execution(ExecutionMode.CONCURRENT)
class WorkPerWriteTest {

    private static final int FEW = 200;
    private static final int MANY = 4_000;
    private static final int WRITES = 200;
    private static final int PEER = 1;
    private static final long LONG_MILLIS = 3_600_000;

    enum Peer {
        DEAD,
        PAUSED,
        CUT_OFF,
        FULL,
        RETURNING,
        JOINING
    }

    /** Simulated nodes with the product's limits for hints, logs and tombstones. */
    private static NodeAssembly assembly(NodeOptions given, NodeEnvironment environment) {
        NodeOptions options =
                new NodeOptions(
                        given.self(),
                        given.cluster(),
                        StoreOptions.defaults(given.cluster().cluster(), given.self())
                                .withLog(given.store().log().withSegments(1 << 20, 16 << 10)),
                        HintOptions.of(true, SyncMode.ALWAYS),
                        AntiEntropyOptions.of(false, 1_000, 10_000),
                        given.coordinator());
        return new SimNodeFactory.Production(options, environment);
    }

    /** A cluster in which a peer has missed writes and deletes of different keys. */
    private static final class Outage {

        final SimScript script;
        private int keys;
        private long events;

        Outage(Peer peer, int missed) {
            script = SimScript.withSpare(WorkPerWriteTest::assembly);
            SimNode node = script.node(PEER);
            switch (peer) {
                case DEAD, RETURNING -> node.endFor(SimNode.End.KILL, LONG_MILLIS);
                case PAUSED -> node.pause(LONG_MILLIS);
                case CUT_OFF -> List.of(0, 2).forEach(other -> script.cut(PEER, other));
                case FULL -> node.disk().setCapacityBytes(1);
                case JOINING -> {}
            }
            run(6_000);
            write(missed, 0);
            if (peer == Peer.RETURNING) {
                node.boot();
                assertThat(script.runUntil(() -> hints().delivered() > 0, 10_000)).isTrue();
            } else if (peer == Peer.JOINING) {
                script.node(3).bootAsNewcomer();
                run(3_000);
                assertThat(script.change(0, now -> now.with(SimClusterSpec.member(3)))).isEmpty();
            }
        }

        HintStatus.Target hints() {
            return script.node(0).node().hints().status().targets().getFirst();
        }

        /** Writes new keys, of which every fourth is a delete, with a pause after each. */
        void write(int count, long pauseMillis) {
            OperationOptions options = new OperationOptions(2, QuorumMode.SLOPPY, 1_000);
            ValueToWrite value = new ValueToWrite(new byte[8], Cell.DEFAULT_CONTENT_TYPE, 0);
            List<WriteOutcome> outcomes = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Key key = SimClusterSpec.key(keys++);
                script.call(
                        0,
                        i % 4 == 3
                                ? node -> node.delete(key, options, outcomes::add)
                                : node -> node.put(key, value, options, outcomes::add));
                run(i % 50 == 49 && pauseMillis == 0 ? 100 : pauseMillis);
            }
            run(1_000);
            assertThat(outcomes).hasSize(count).allMatch(WriteOutcome.Written.class::isInstance);
        }

        /** Lets time pass, and asks for the status as a dashboard would. */
        void run(long millis) {
            long end = script.cluster.loop.nowNanos() + millis * 1_000_000;
            while (script.cluster.loop.runNextUntil(end)) {
                events++;
            }
            script.node(0).node().hints().status();
        }

        long work() {
            return events
                    + script.cluster.nodes.stream()
                            .map(SimNode::node)
                            .filter(Objects::nonNull)
                            .flatMap(node ->
                                    Stream.concat(
                                            Stream.of(node.store().cells()),
                                            node.hints().logs().values().stream()))
                            .mapToLong(IndexedCellLog::entriesVisited)
                            .sum();
        }

        long workOf(Runnable action) {
            long before = work();
            action.run();
            return work() - before;
        }
    }

    /** Returns the work beyond that of the same cluster, in the same time, without the writes. */
    private static double workPerWrite(Peer peer, int missed) {
        Outage busy = new Outage(peer, missed);
        Outage idle = new Outage(peer, missed);
        long with = busy.workOf(() -> busy.write(WRITES, 5));
        long without = idle.workOf(() -> idle.run(WRITES * 5 + 1_000));
        return (with - without) / (double) WRITES;
    }

    @Test
    void aWriteCostsTheSameHoweverManyHintsWaitForADeadPeer() {
        assertThat(workPerWrite(Peer.DEAD, MANY)).isLessThan(1.2 * workPerWrite(Peer.DEAD, FEW));
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = "DEAD", mode = EnumSource.Mode.EXCLUDE)
    void aWriteCostsAboutTheSameHoweverMuchAPeerHasMissed(Peer peer) {
        assertThat(workPerWrite(peer, MANY)).isLessThan(1.5 * workPerWrite(peer, FEW));
    }

    @Test
    void hintsThatOnlyWaitCauseNoWork() {
        Outage few = new Outage(Peer.DEAD, FEW);
        Outage many = new Outage(Peer.DEAD, MANY);
        assertThat(many.hints().count()).isEqualTo(MANY);
        assertThat(many.workOf(() -> many.run(20_000)))
                .isLessThan(few.workOf(() -> few.run(20_000)) + MANY / 10);
    }
}
