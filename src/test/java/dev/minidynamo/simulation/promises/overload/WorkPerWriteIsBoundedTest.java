package dev.minidynamo.simulation.promises.overload;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.SyncMode;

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
class WorkPerWriteIsBoundedTest {

    private static final int FEW = 200;
    private static final int MANY = 4_000;
    private static final int WRITES = 200;
    private static final int PEER = N2;
    private static final long LONG_MILLIS = 3_600_000;

    enum Peer {
        DEAD,
        PAUSED,
        CUT_OFF,
        FULL,
        RETURNING,
        JOINING
    }

    /**
     * A cluster in which a peer has missed writes and deletes of different keys. Hints, logs and
     * tombstones have the limits of production.
     */
    private static final class Outage {

        final Story story;
        private int keys;

        Outage(Peer peer, int missed) {
            story =
                    Story.ofNodes(3)
                            .spares(1)
                            .stores((node, small) ->
                                    StoreOptions.defaults("sim", id(node))
                                            .withLog(small.log().withSegments(1 << 20, 16 << 10)))
                            .hints(_ -> HintOptions.of(true, SyncMode.ALWAYS))
                            .antiEntropy(_ -> AntiEntropyOptions.of(false, 1_000, 10_000))
                            .start();
            switch (peer) {
                case DEAD, RETURNING -> story.killFor(PEER, LONG_MILLIS);
                case PAUSED -> story.pauseFor(PEER, LONG_MILLIS);
                case CUT_OFF -> story.cut(List.of(PEER), List.of(N1, N3));
                case FULL -> story.disk(PEER).setCapacityBytes(1);
                case JOINING -> {}
            }
            run(6_000);
            write(missed, 0);
            if (peer == Peer.RETURNING) {
                story.start(PEER);
                story.waitUntil(() -> hints().delivered() > 0, seconds(10));
            } else if (peer == Peer.JOINING) {
                story.startNewcomer(N4);
                run(3_000);
                story.changeRing(N1, joining(N4));
            }
        }

        HintStatus.Target hints() {
            return story.node(N1).hints().status().targets().getFirst();
        }

        /** Writes new keys, of which every fourth is a delete, with a pause after each. */
        void write(int count, long pauseMillis) {
            OperationOptions options = w(2);
            ValueToWrite value = bytes(8);
            List<WriteOutcome> outcomes = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Key key = key(keys++);
                if (i % 4 == 3) {
                    story.clientOf(N1).delete(key, options, outcomes::add);
                } else {
                    story.clientOf(N1).put(key, value, options, outcomes::add);
                }
                run(i % 50 == 49 && pauseMillis == 0 ? 100 : pauseMillis);
            }
            run(1_000);
            assertThat(outcomes).hasSize(count).allMatch(WriteOutcome.Written.class::isInstance);
        }

        /** Lets time pass, and asks for the status as a dashboard would. */
        void run(long millis) {
            story.waitFor(millis);
            story.node(N1).hints().status();
        }

        long work() {
            return story.events()
                    + story.nodes().stream()
                            .map(story::node)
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
    @Tag("slow")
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
