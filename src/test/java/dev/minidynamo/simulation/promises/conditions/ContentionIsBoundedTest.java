package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.SEAT;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.ABSENT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.PRESENT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.matching;
import static dev.minidynamo.store.model.HiddenKey.BALLOT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryClient;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

@DisplayName("P18: contending writers make progress, within their time and memory")
@Execution(ExecutionMode.CONCURRENT)
class ContentionIsBoundedTest {

    private static final OperationOptions QUORUM = w(2, STRICT);
    private static final long LOAD_MILLIS = 250;

    private final Story story = Story.ofNodes(3).start();
    private int increments;

    private void keepIncrementing(int node, long untilMillis) {
        if (story.now() >= untilMillis) {
            return;
        }
        StoryClient client = story.clientOf(node);
        client.get(
                SEAT,
                QUORUM,
                read ->
                        client.writeIf(
                                SEAT,
                                text(node + " at " + story.events()),
                                matching(read.newest().version()),
                                QUORUM,
                                outcome -> {
                                    increments += outcome instanceof WriteOutcome.Written ? 1 : 0;
                                    keepIncrementing(node, untilMillis);
                                }));
    }

    private int incrementsOf(int clients) {
        return incrementsOf(clients, LOAD_MILLIS);
    }

    private int incrementsOf(int clients, long millis) {
        increments = 0;
        for (int client = 0; client < clients; client++) {
            keepIncrementing(client % 3, story.now() + millis);
        }
        story.waitFor(millis);
        int inTime = increments;
        story.waitFor(seconds(1));
        return inTime;
    }

    @Test
    @Tag("slow")
    void thirtyClientsReachAtLeastHalfTheRateOfOne() {
        story.put(N1, SEAT, QUORUM);
        int alone = incrementsOf(1);

        assertThat(alone).isGreaterThan(20);
        assertThat(incrementsOf(30)).isGreaterThanOrEqualTo(alone / 2);
    }

    /**
     * On this cluster, a write takes a large part of its timeout. If the other writers did not wait
     * long enough, they would interrupt every write.
     */
    @ParameterizedTest
    @CsvSource({"50, 0", "0, 100"})
    @Tag("slow")
    void writersOnASlowClusterDoNotKeepInterruptingEachOther(int delayMillis, int syncMillis) {
        story.put(N1, SEAT, QUORUM);
        story.nodes().forEach(node -> story.slowLink(node, (node + 1) % 3, delayMillis));
        story.nodes().forEach(node -> story.disk(node).setSyncMillis(syncMillis));

        int alone = incrementsOf(1, seconds(30));

        assertThat(alone).isGreaterThan(20);
        assertThat(incrementsOf(10, seconds(30))).isGreaterThanOrEqualTo(alone / 2);
    }

    @Test
    void aTimeoutSaysThatOtherWritersWereItsCause() {
        story.put(N1, SEAT, QUORUM);
        OperationOptions hasty = OperationOptions.of(2, STRICT, 200);
        List<PendingAnswer<WriteOutcome>> writes =
                IntStream.range(0, 60)
                        .mapToObj(i ->
                                story.clientOf(i % 3)
                                        .writeIf(SEAT, text("client " + i), PRESENT, hasty))
                        .toList();

        story.waitUntil(() -> writes.stream().allMatch(PendingAnswer::hasArrived), 250);

        assertThat(reasonsForRejection(writes))
                .isNotEmpty()
                .allMatch(DecidingCause.Plain.CONTENDED::equals);
    }

    /** Each of these conditions stays true, so no client leaves the queue early. */
    @Test
    @Tag("slow")
    void aLongQueueOfWritersIsWorkedOff() {
        story.put(N1, SEAT, QUORUM);
        int alone = incrementsOf(1);
        List<PendingAnswer<WriteOutcome>> writes =
                IntStream.range(0, 2 * alone)
                        .mapToObj(i ->
                                story.clientOf(i % 3)
                                        .writeIf(SEAT, text("client " + i), PRESENT, QUORUM))
                        .toList();

        story.waitFor(seconds(2));

        assertThat(reasonsForRejection(writes)).isEmpty();
    }

    private static List<DecidingCause> reasonsForRejection(
            List<PendingAnswer<WriteOutcome>> writes) {
        return writes.stream()
                .map(PendingAnswer::answer)
                .filter(WriteOutcome.Rejected.class::isInstance)
                .map(WriteOutcome::cause)
                .toList();
    }

    @Test
    void aWriteWhoseDeadlinePassesWhileItWaitsNeverAppears() {
        story.clientOf(N1).writeIf(SEAT, text("Ann"), ABSENT, QUORUM);
        story.waitUntil(() -> story.holds(N2, BALLOT.of(SEAT)), seconds(1));
        story.kill(N1);

        PendingAnswer<WriteOutcome> late =
                story.clientOf(N2)
                        .writeIf(
                                SEAT,
                                text("Bob"),
                                ABSENT,
                                QUORUM.withDeadline(story.wallMillis() + 100));
        story.waitFor(seconds(12));

        assertThat(reasonsForRejection(List.of(late)))
                .singleElement()
                .isInstanceOf(DecidingCause.DeadlinePassed.class);
        assertThat(story.get(N2, SEAT, QUORUM)).isMissing();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60})
    void theBytesInFlightAreBoundedAndReturnToZero(int keyCount) {
        int valueBytes = 3_000;
        keys(0, keyCount).forEach(key -> story.put(N1, key, bytes(valueBytes), w(3)));
        List<PendingAnswer<WriteOutcome>> writes =
                IntStream.range(0, 60)
                        .mapToObj(i ->
                                story.clientOf(N1)
                                        .writeIf(
                                                key(i % keyCount),
                                                bytes(valueBytes + i),
                                                PRESENT,
                                                QUORUM))
                        .toList();

        long most = 0;
        while (!writes.stream().allMatch(PendingAnswer::hasArrived)) {
            story.waitForOneEvent();
            most = Math.max(most, bytesInFlight());
        }
        story.waitFor(seconds(2));

        // An admitted write holds its own value, and the old value from each of its two reads.
        assertThat(most).isLessThan(3L * (SimNodeOptions.MAX_IN_FLIGHT_BYTES + 2 * valueBytes));
        assertThat(reasonsForRejection(writes)).contains(DecidingCause.Plain.OVERLOADED);
        assertThat(writes).anyMatch(write -> write.answer() instanceof WriteOutcome.Written);
        assertThat(bytesInFlight()).isZero();
    }

    @Test
    void waitingWritersLeaveMemoryForOtherKeys() {
        story.clientOf(N2).writeIf(SEAT, text("Ann"), ABSENT, QUORUM);
        story.waitUntil(() -> story.holds(N1, BALLOT.of(SEAT)), seconds(1));
        story.kill(N2);

        for (int i = 0; i < 30; i++) {
            story.clientOf(N1).writeIf(SEAT, bytes(3_000 + i), ABSENT, QUORUM);
        }
        story.waitFor(50);

        assertThat(story.tryPut(N1, key("other"), w(2))).isWritten();
    }

    private long bytesInFlight() {
        return story.node(N1).coordinator().status().inFlightBytes();
    }
}
