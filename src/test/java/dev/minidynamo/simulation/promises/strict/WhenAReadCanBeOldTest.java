package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/**
 * The examples of docs/concepts.md, in which a sloppy read is old although R + W > N. Each example
 * also shows what strict requests do in the same situation.
 */
@DisplayName("N = 3 and R = W = 2, and lunch is soup")
class WhenAReadCanBeOldTest {

    private static final Key LUNCH = key("lunch");

    /** Long enough to decide which answer comes first, and far below the timeout of a request. */
    private static final long SLOW_MILLIS = 200;

    private static Story withSoup(int nodes) {
        Story story = Story.ofNodes(nodes).withoutAntiEntropy().start();
        story.put(N1, LUNCH, "soup", w(3));
        story.nodes().forEach(story::pauseHints);
        return story;
    }

    private static void treatWritesOfClients(Story story, RequestFate fate) {
        story.decideFates((_, request) ->
                request instanceof Request.Write write && write.cause() == Request.Cause.CLIENT
                        ? fate
                        : RequestFate.SENT);
    }

    /** Lets n2 answer a read before n1 does, and before a read repair from n1 arrives. */
    private static void slowDownN1(Story story) {
        story.delayMessages(N1, N2, SLOW_MILLIS);
        story.delayMessages(N1, N3, SLOW_MILLIS);
    }

    private static void expectFishEverywhereInTheEnd(Story story) {
        story.healNetwork();
        story.nodes().forEach(story::resumeHints);
        story.waitFor(seconds(10));
        for (int owner : story.preferenceList(LUNCH).subList(0, 3)) {
            assertThat(story.get(owner, LUNCH, r(1, SLOPPY))).hasValues("fish");
        }
    }

    @ParameterizedTest
    @CsvSource({"SLOPPY, soup", "STRICT, fish"})
    @DisplayName("One read finds a failed write, and the next sloppy read misses it")
    void aFailedWrite(QuorumMode mode, String secondRead) {
        Story story = withSoup(3);
        treatWritesOfClients(story, RequestFate.LOST);
        assertThat(story.tryPut(N1, LUNCH, "fish", w(2, mode))).isIndeterminate();
        story.waitFor(seconds(3));
        slowDownN1(story);

        assertThat(story.get(N1, LUNCH, r(2, mode))).hasValues("fish");
        assertThat(story.get(N3, LUNCH, r(2, mode))).hasValues(secondRead);
        expectFishEverywhereInTheEnd(story);
    }

    @Test
    @DisplayName("One strict read finds a failed delete, and so does the next")
    void aFailedDelete() {
        Story story = withSoup(3);
        treatWritesOfClients(story, RequestFate.LOST);
        assertThat(story.tryDelete(N1, LUNCH, w(2, STRICT))).isIndeterminate();
        story.waitFor(seconds(3));
        slowDownN1(story);

        assertThat(story.get(N1, LUNCH, r(2, STRICT))).isMissing();
        assertThat(story.get(N3, LUNCH, r(2, STRICT))).isMissing();
    }

    @ParameterizedTest
    @CsvSource({"SLOPPY, soup", "STRICT, fish"})
    @DisplayName("One read finds an unfinished write, and the next sloppy read misses it")
    void anUnfinishedWrite(QuorumMode mode, String secondRead) {
        Story story = withSoup(3);
        treatWritesOfClients(story, RequestFate.queuedFor(seconds(1.5)));
        story.clientOf(N1).put(LUNCH, text("fish"), w(2, mode));
        story.waitFor(10);
        slowDownN1(story);

        assertThat(story.get(N1, LUNCH, r(2, mode))).hasValues("fish");
        assertThat(story.get(N3, LUNCH, r(2, mode))).hasValues(secondRead);
        expectFishEverywhereInTheEnd(story);
    }

    @Test
    @DisplayName("A fallback has counted for the write, and the owners that missed it answer")
    void aFallbackInTheWrite() {
        Story story = withSoup(4);
        List<Integer> list = story.preferenceList(LUNCH);
        int first = list.get(0);
        int second = list.get(1);
        story.cut(List.of(first, list.get(3)), List.of(second, list.get(2)));
        story.waitFor(seconds(3));

        assertThat(story.tryPut(first, LUNCH, "fish", w(2, STRICT))).isRejected();
        assertThat(story.tryPut(first, LUNCH, "fish", w(2, SLOPPY))).isWritten();
        assertThat(story.get(second, LUNCH, r(2, SLOPPY))).hasValues("soup");
        expectFishEverywhereInTheEnd(story);
    }

    @Test
    @DisplayName("A fallback counts for the read, beside the one owner that missed the write")
    void aFallbackInTheRead() {
        Story story = withSoup(5);
        List<Integer> list = story.preferenceList(LUNCH);
        int last = list.get(2);
        story.cut(List.of(list.get(0), list.get(1), list.get(3)), List.of(last, list.get(4)));
        story.waitFor(seconds(3));
        story.put(list.get(0), LUNCH, "fish", w(2, STRICT));

        assertThat(story.get(last, LUNCH, r(2, STRICT))).isUnavailable();
        assertThat(story.get(last, LUNCH, r(2, SLOPPY))).hasValues("soup");
    }

    @ParameterizedTest
    @CsvSource({"SLOPPY, fish", "STRICT, cake"})
    @DisplayName("A clock that is slightly ahead lets a write win against the next sloppy write")
    void aWrongClock(QuorumMode mode, String read) {
        Story story = withSoup(3);
        story.delayMessages(N1, N3, SLOW_MILLIS);
        story.moveClock(N1, 400);
        story.put(N1, LUNCH, "fish", w(2, mode));
        story.put(N3, LUNCH, "cake", w(2, mode));
        story.waitFor(seconds(1));

        assertThat(story.get(N2, LUNCH, r(3, mode))).hasValues(read);
    }
}
