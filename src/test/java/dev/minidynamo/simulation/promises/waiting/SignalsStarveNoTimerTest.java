package dev.minidynamo.simulation.promises.waiting;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.waiting.ReadState;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.IntStream;

/**
 * P17. Some clients wait for full pages, and keys that sort after these pages are added all the
 * time. The store signals each of these writes, which makes the node read the pages again. These
 * reads must not crowd out the periodic reads, because only a periodic read finds that a value has
 * expired.
 */
@Tag("slow")
class SignalsStarveNoTimerTest {

    private static final Key LEASE = key("lease");
    private static final long WAIT = seconds(60);
    private static final long TTL = seconds(10);

    private final Story story = Story.ofNodes(3).withoutAntiEntropy().asInProduction().start();
    private int added;

    @ParameterizedTest(name = "{0} lists, {1} other requests a second")
    @CsvSource({"9, 0", "30, 0", "9, 2000"})
    void anExpiryIsReportedWhileListsAreSignalledInVain(int lists, int otherRequests) {
        IntStream.range(0, 120).forEach(i -> story.put(N2, key("log/" + (1000 + i)), w(3)));
        for (int i = 0; i < lists; i++) {
            StoryRange range = StoryRange.ofPrefix("log/").between("log/" + (1000 + i), "log/~");
            String tag = ReadState.of(story.list(N1, range, 100, r(2))).tag();
            story.clientOf(N1).awaitList(range, tag, WAIT, r(2));
        }
        story.put(N2, LEASE, expiring(text("held"), TTL), w(3));
        long expiry = story.now() + TTL;
        String tag = ReadState.of(story.get(N1, LEASE, r(2))).tag();
        PendingAnswer<ReadOutcome> lease = story.clientOf(N1).awaitKey(LEASE, tag, WAIT, r(2));

        while (!lease.hasArrived()) {
            story.clientOf(N2).put(key("log/z" + added++), text("v"), w(2));
            story.runAt(
                    N1,
                    node ->
                            IntStream.range(0, otherRequests / 20)
                                    .forEach(_ -> node.extensions().favourSingleRequests()));
            story.waitFor(millis(50));
        }

        assertThat(story.now() - expiry)
                .as("the milliseconds from the expiry to the answer")
                .isLessThan(seconds(5.2));
    }
}
