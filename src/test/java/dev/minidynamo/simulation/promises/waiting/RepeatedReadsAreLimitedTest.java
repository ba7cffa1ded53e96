package dev.minidynamo.simulation.promises.waiting;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.extensions.waiting.ReadState;
import dev.minidynamo.store.extensions.waiting.WaitReader;
import dev.minidynamo.store.extensions.waiting.WaitSubject;
import dev.minidynamo.store.extensions.waiting.WaitingClient;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** P17. The limits on the reads of waiting clients. Here a read ends only when the test says so. */
class RepeatedReadsAreLimitedTest {

    /** The memory limit for large reads. Waiting clients may use half of it. */
    private static final int MAX_LARGE_READ_BYTES = 100_000;

    private final Story story =
            Story.ofNodes(3)
                    .withoutAntiEntropy()
                    .coordinator(options -> options.withMaxLargeReadBytes(MAX_LARGE_READ_BYTES))
                    .start();

    private final List<Consumer<ReadState>> running = new ArrayList<>();

    private void await(WaitSubject subject) {
        WaitReader<String> reader = (_, done) -> running.add(state -> done.accept("same", state));
        WaitingClient<String> client = new WaitingClient<>(seconds(60), (_, _) -> true, _ -> {});
        story.runAt(N1, node -> node.extensions().waiting().add(subject, reader, client));
    }

    private void awaitKeys(int count) {
        for (int i = 0; i < count; i++) {
            await(new WaitSubject.OfKey(key("key" + i), r(2)));
        }
        story.waitFor(millis(10));
    }

    /** Ends the running reads, none of which finds a change. */
    private void endReads(int cost, long valueBytes) {
        ReadState state = new ReadState(false, "same", Long.MAX_VALUE, cost, valueBytes, 0, false);
        List<Consumer<ReadState>> ending = List.copyOf(running);
        running.clear();
        story.runAt(N1, _ -> ending.forEach(read -> read.accept(state)));
        story.waitFor(millis(10));
    }

    @Test
    void largeValuesAreReadOnlyAsFarAsTheirMemoryReaches() {
        awaitKeys(5);
        endReads(1, 20_000);

        story.waitFor(millis(5_200));
        assertThat(running).as("the third value exceeds 50,000 bytes").hasSize(3);

        endReads(1, 20_000);
        assertThat(running).hasSize(2);
    }

    @Test
    void eightListsRunAtATime() {
        for (int limit = 1; limit <= 10; limit++) {
            Request.ListKeys page =
                    new Request.ListKeys(KeyRange.ofPrefix(new byte[0]), false, limit);
            await(new WaitSubject.OfRange(page, false, r(2)));
        }
        story.waitFor(millis(10));
        assertThat(running).hasSize(8);

        endReads(1, 0);
        assertThat(running).hasSize(2);
    }

    @Test
    void aReadThatCostsMoreThanExpectedIsChargedInFull() {
        awaitKeys(1);
        endReads(1, 0);
        story.waitFor(millis(5_200));

        endReads(4_000, 0); // the budget of ten seconds

        story.waitFor(seconds(9));
        assertThat(running).isEmpty();
        story.waitFor(seconds(2));
        assertThat(running).hasSize(1);
    }
}
