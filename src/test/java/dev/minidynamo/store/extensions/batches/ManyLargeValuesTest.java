package dev.minidynamo.store.extensions.batches;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryTerms;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchListener.Skip;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** P12: requests for many keys meet more large values than the nodes can read at once. */
class ManyLargeValuesTest {

    private static final int LARGE_BYTES = 17_000;
    private static final int MAX_IN_FLIGHT_BYTES = 32 * LARGE_BYTES;

    /** The keys are owned by all nodes but this one. */
    private static final int NON_OWNER = N4;

    private static final int OWNER = N1;

    /** As in production, a replica reads a quarter of what its coordinator may hold. */
    private final Story story =
            Story.ofNodes(4)
                    .withoutAntiEntropy()
                    .coordinator(_ ->
                            CoordinatorOptions.of(MAX_IN_FLIGHT_BYTES)
                                    .withMaxLargeReadBytes(MAX_IN_FLIGHT_BYTES / 4))
                    .start();

    private final List<Key> keys =
            IntStream.range(0, 10_000)
                    .mapToObj(StoryTerms::key)
                    .filter(key -> !story.firstRing().isOwner(id(NON_OWNER), key))
                    .limit(40)
                    .toList();

    private void storeAll(int at, int w, int bytes) {
        for (Key key : keys) {
            PendingAnswer<WriteOutcome> put = story.clientOf(at).put(key, bytes(bytes), w(w));
            story.waitUntil(put::hasArrived, seconds(1));
            assertThat(put.answer()).isWritten();
        }
    }

    /** Lets the other owners get all requests of the next moments at once, as in one POST. */
    private void bundleMessages(int coordinator) {
        IntStream.range(0, NON_OWNER)
                .filter(node -> node != coordinator)
                .forEach(node -> story.pauseFor(node, millis(5)));
    }

    /** Begins a batch that has learned to expect small values when it gets to the large ones. */
    private BatchOutcomes beginReads(int at) {
        List<BatchLine> lines =
                Stream.concat(
                                IntStream.range(0, 200).mapToObj(i -> Key.utf8("missing-" + i)),
                                keys.stream())
                        .<BatchLine>map(key -> new BatchLine.Read(key, r(2)))
                        .toList();
        BatchOutcomes outcomes = new BatchOutcomes();
        story.clientOf(at).batch(lines, outcomes);
        return outcomes;
    }

    /** Sends a single read behind each bundle of the batch's requests, until the batch ends. */
    private List<ReadOutcome> readBeside(int at, BatchOutcomes batch) {
        List<ReadOutcome> singles = new ArrayList<>();
        while (!batch.ended) {
            bundleMessages(at);
            story.waitFor(millis(4));
            story.clientOf(at).get(keys.getFirst(), r(2), singles::add);
            story.waitFor(millis(1));
        }
        story.waitFor(millis(100));
        return singles;
    }

    @ParameterizedTest
    @ValueSource(ints = {OWNER, NON_OWNER})
    void neitherTheLinesOfABatchNorSingleReadsBesideItFail(int at) {
        storeAll(OWNER, 3, LARGE_BYTES);
        BatchOutcomes batch = beginReads(at);
        assertThat(readBeside(at, batch)).hasOnlyElementsOfType(ReadOutcome.Value.class);
        assertThat(batch.lines.values())
                .hasAtLeastOneElementOfType(ReadOutcome.Value.class)
                .contains(Skip.ANSWER_FULL)
                .doesNotHaveAnyElementsOfTypes(ReadOutcome.Unavailable.class);
        assertThat(story.node(at).coordinator().status().modes())
                .allMatch(mode -> mode.unavailable() == 0);
    }

    @Test
    void valuesThatReplicasDoNotLimitLeaveMemoryForOtherRequests() {
        storeAll(OWNER, 3, 16_000);
        BatchOutcomes batch = beginReads(OWNER);
        long[] most = {0};
        QuorumCoordinator coordinator = story.node(OWNER).coordinator();
        while (!batch.ended) {
            bundleMessages(OWNER);
            story.happens(
                    () -> {
                        most[0] = Math.max(most[0], coordinator.status().inFlightBytes());
                        return false;
                    },
                    millis(5));
        }
        assertThat(most[0]).isLessThan(MAX_IN_FLIGHT_BYTES * 3L / 4);
        assertThat(batch.lines.values())
                .doesNotHaveAnyElementsOfTypes(ReadOutcome.Unavailable.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {OWNER, NON_OWNER})
    void strictDeletesOfLargeValuesAreNotRejected(int at) {
        storeAll(OWNER, 3, LARGE_BYTES);
        OperationOptions strict = w(2, STRICT);
        List<BatchLine> lines =
                keys.stream().<BatchLine>map(key -> new BatchLine.Delete(key, strict)).toList();
        BatchOutcomes batch = new BatchOutcomes();
        story.clientOf(at).batch(lines, batch);
        while (!batch.ended) {
            bundleMessages(at);
            story.waitFor(millis(5));
        }
        assertThat(batch.lines.values()).hasOnlyElementsOfType(WriteOutcome.Written.class);
    }

    @Test
    void aListExpectsTheLargeValuesThatOneOwnerHasMissed() {
        storeAll(OWNER, 3, 1);
        story.nodes().forEach(story::pauseHints);
        story.killFor(OWNER, seconds(4));
        story.waitFor(seconds(3));
        storeAll(N2, 2, LARGE_BYTES);
        story.waitFor(seconds(5));

        PendingAnswer<ListOutcome> outcome = story.clientOf(OWNER).list(100, r(2));
        while (!outcome.hasArrived()) {
            bundleMessages(OWNER);
            story.waitFor(millis(5));
        }
        assertThat(((ListOutcome.Page) outcome.answer()).entries())
                .isNotEmpty()
                .allMatch(entry -> entry.valueBytes() == LARGE_BYTES);
    }
}
