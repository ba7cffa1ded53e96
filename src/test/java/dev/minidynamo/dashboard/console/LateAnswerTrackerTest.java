package dev.minidynamo.dashboard.console;

import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.copies.SampleCopies;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** What the console says of a replica that had not answered when its write ended. */
class LateAnswerTrackerTest {

    private static final ClusterSnapshot HEALTHY = SampleSnapshots.healthy(3);
    private static final ClusterSnapshot EVERYWHERE =
            new SampleCopies().copy("k", "new", 100, "n1", "n2", "n3").in(HEALTHY);
    private static final ClusterSnapshot NOT_ON_N3 =
            new SampleCopies().copy("k", "new", 100, "n1", "n2").in(HEALTHY);

    private final LateAnswerTracker tracker = new LateAnswerTracker();

    /** Adds a write through n1, and returns its id. */
    private String write(String answerOfN3, long endedMillis) {
        ConsoleResult.Row row =
                new ConsoleResult.Row(
                        new ExplainResponse.Replica("n3", null, answerOfN3, null, 0, null),
                        answerOfN3,
                        "");
        ConsoleResult result =
                new ConsoleResult(
                        true,
                        false,
                        "Stored.",
                        null,
                        null,
                        Map.of("", List.of(row)),
                        "",
                        List.of());
        ConsoleForm form =
                ConsoleForms.of(Map.of("operation", "put", "key", "k", "node", "n1"), HEALTHY);
        return tracker.add(form, result, endedMillis).id();
    }

    private String answerAfter(ClusterSnapshot sample, String id) {
        return tracker.after(sample, id).rounds().get("").getFirst().answer();
    }

    @Test
    void aReplicaHasAnsweredOnceASampleShowsTheWriteOnIt() {
        String id = write("pending", NOW - 100);

        assertThat(answerAfter(NOT_ON_N3, id)).isEqualTo("pending");
        assertThat(answerAfter(EVERYWHERE, id)).isEqualTo("answered");
        assertThat(answerAfter(NOT_ON_N3, id))
                .as("a later write changes nothing")
                .isEqualTo("answered");
    }

    @Test
    void aSampleFromBeforeTheWriteOrLongAfterItSaysNothing() {
        assertThat(answerAfter(EVERYWHERE, write("pending", NOW + 1))).isEqualTo("pending");
        assertThat(
                        answerAfter(
                                EVERYWHERE,
                                write("pending", NOW - LateAnswerTracker.MAX_DELAY_MILLIS - 1)))
                .isEqualTo("pending");
    }

    @Test
    void aRepairIsNoAnswer() {
        ClusterSnapshot repaired =
                new SampleCopies()
                        .copy("k", "new", 100, "n1", "n2")
                        .repaired("k", "new", 100, "n3")
                        .in(HEALTHY);

        assertThat(answerAfter(repaired, write("pending", NOW - 100))).isEqualTo("pending");
    }

    @Test
    void onlyTheLastRequestsWithAPendingReplicaAreKept() {
        assertThat(write("ack", NOW)).isEmpty();
        String oldest = write("pending", NOW);
        String second = write("pending", NOW);
        for (int i = 1; i < LateAnswerTracker.MAX_REQUESTS; i++) {
            write("pending", NOW);
        }

        assertThat(tracker.after(EVERYWHERE, oldest)).isNull();
        assertThat(tracker.after(EVERYWHERE, second)).isNotNull();
    }
}
