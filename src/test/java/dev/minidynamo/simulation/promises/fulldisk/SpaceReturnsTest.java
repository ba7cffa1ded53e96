package dev.minidynamo.simulation.promises.fulldisk;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StorySetup;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes have the times of production, and a thousandth of its sizes. */
@DisplayName("P9: dead entries give their space back, whichever node is full, small or new")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class SpaceReturnsTest {

    private static final int SESSIONS_PER_MINUTE = 12;

    /** The sessions keep this memory about 60 % full. */
    private static final long MEMORY_BYTES = 24_000;

    private static final int SEGMENT_BYTES = 32 << 10;

    private Story story;
    private int sessions;

    private static StorySetup nodes(int count) {
        return Story.ofNodes(count)
                .productionTimes()
                .stores(store ->
                        store.withLog(
                                        store.log()
                                                .withSegments(SEGMENT_BYTES, 512)
                                                .withReserve(2 * SEGMENT_BYTES)
                                                .withMaxQueueBytes(1 << 20))
                                .withMinFreeDiskBytes(64 << 10)
                                .withMaintenance(
                                        new StoreOptions.Maintenance(
                                                Long.MAX_VALUE,
                                                Long.MAX_VALUE,
                                                128 << 10,
                                                seconds(5))))
                .hints(_ -> hints(200_000, hours(3)));
    }

    private static HintOptions hints(int count, long ageMillis) {
        return new HintOptions(256 << 20, count, ageMillis, SyncMode.ALWAYS, 4 << 10);
    }

    /** Writes a steady flow of keys that expire, and returns how many were refused. */
    private int refusedSessionsIn(int minutes) {
        int refused = 0;
        for (int i = 0; i < minutes * SESSIONS_PER_MINUTE; i++) {
            WriteOutcome outcome =
                    story.tryPut(
                            i % 2,
                            key("session/" + sessions++),
                            expiring(bytes(20), seconds(30)),
                            w(2));
            refused += outcome instanceof WriteOutcome.Written ? 0 : 1;
            story.waitFor(minutes(1) / SESSIONS_PER_MINUTE);
        }
        return refused;
    }

    /** Writes keys until one is refused, and returns their number. */
    private int fill(String prefix, int most, ValueToWrite value) {
        int count = 0;
        while (count < most
                && story.tryPut(N1, key(prefix + count), value, w(2))
                        instanceof WriteOutcome.Written) {
            count++;
        }
        return count;
    }

    @Test
    void aNodeReturnsWithAnEmptyDiskThatCannotHoldAllDeadEntries() {
        story =
                nodes(3).stores((node, store) ->
                                store.withIndexBytes(node == N3 ? MEMORY_BYTES / 2 : MEMORY_BYTES))
                        .hints(_ -> hints(5, minutes(1)))
                        .antiEntropy(given -> AntiEntropyOptions.of(true, seconds(5), 8))
                        .start();
        story.kill(N3);
        story.loseDisk(N3);
        fill("night/", 1_000, expiring(bytes(20), seconds(30)));
        assertThat(refusedSessionsIn(5)).isGreaterThan(4 * SESSIONS_PER_MINUTE);

        story.start(N3);
        refusedSessionsIn(1);

        assertThat(refusedSessionsIn(1)).isZero();
        assertThat(story.isSettled()).isTrue();
    }

    @Test
    void oneFullDiskDoesNotFillTheOtherNodes() {
        story =
                nodes(3).stores(store -> store.withIndexBytes(MEMORY_BYTES))
                        .antiEntropy(given -> AntiEntropyOptions.of(true, seconds(5), 2_048))
                        .start();
        story.fillDisk(N3);

        assertThat(refusedSessionsIn(10)).isZero();
        assertThat(story.node(N1).store().status().expired()).isLessThan(6 * SESSIONS_PER_MINUTE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"the oldest segment is all live", "one log has another order"})
    void fullDisksOfExpiredValuesHaveRoomAgain(String situation) {
        story = nodes(3).start();
        story.nodes().forEach(node -> story.disk(node).setCapacityBytes(400 << 10));
        ValueToWrite session = expiring(bytes(200), seconds(30));
        int stored = 0;
        if (situation.endsWith("live")) {
            fill("user/", 140, bytes(200));
        } else {
            stored = fill("early/", 900, session);
            story.restartWithEmptyDisk(N3);
            story.waitFor(seconds(20));
        }
        stored += fill("late/", 5_000, session);

        story.waitFor(minutes(6));

        assertThat(fill("next/", 5_000, bytes(200))).isGreaterThan(stored * 3 / 4);
    }

    @Test
    void hintsThatDoNotCountLeaveTheMemoryToKeys() {
        story = nodes(3).stores(store -> store.withIndexBytes(MEMORY_BYTES)).start();
        story.kill(N3);
        for (int i = 0; story.tryPut(N1, key(i), w(2)) instanceof WriteOutcome.Written; i++) {
            story.waitFor(100);
        }

        assertThat(story.node(N2).store().status().refusesNewKeys()).isTrue();
        assertThat(story.node(N1).hints().status().count()).isZero();
    }
}
