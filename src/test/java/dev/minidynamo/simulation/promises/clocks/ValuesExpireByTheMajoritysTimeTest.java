package dev.minidynamo.simulation.promises.clocks;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply.PageEntry;

import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * Values expire by the time of the majority of the clocks, even at a node whose own clock is wrong.
 */
class ValuesExpireByTheMajoritysTimeTest {

    private static final int WRONG = N2;
    private static final long HOUR = 3_600_000;

    private final Story story = Story.ofNodes(3).start();

    private void put(Key key, long ttlMillis) {
        ValueToWrite value = expiring(bytes(3), ttlMillis);
        story.put(N1, key, value, w(3, STRICT));
    }

    private List<Key> list(int at) {
        PendingAnswer<ListOutcome> outcome = story.clientOf(at).list(10, r(2));
        return ((ListOutcome.Page) story.waitForAnswer(outcome, seconds(3)))
                .entries().stream().map(PageEntry::key).toList();
    }

    private long count(int at) {
        return story.node(at).store().queries().liveKeys();
    }

    @Test
    void aClockThatIsAheadHidesNoValue() {
        story.moveClock(WRONG, HOUR);
        story.waitFor(seconds(3));
        Key key = key(0);
        put(key, HOUR / 2);
        for (int node = 0; node < 3; node++) {
            for (QuorumMode mode : QuorumMode.values()) {
                assertThat(story.get(node, key, r(2, mode))).isFound();
            }
            assertThat(list(node)).containsExactly(key);
            assertThat(count(node)).isEqualTo(1);
        }
    }

    @Test
    void aClockThatIsBehindShowsNoExpiredValue() {
        story.moveClock(WRONG, -HOUR);
        story.waitFor(seconds(3));
        Key key = key(0);
        put(key, seconds(5));
        assertThat(list(WRONG)).containsExactly(key);
        story.waitFor(seconds(5));
        for (int node = 0; node < 3; node++) {
            for (QuorumMode mode : QuorumMode.values()) {
                assertThat(story.get(node, key, r(2, mode))).isMissing();
            }
            assertThat(list(node)).isEmpty();
        }
        // A node updates its count of live values only once a second.
        story.waitFor(seconds(1));
        assertThat(List.of(count(N1), count(N2), count(N3))).containsOnly(0L);
    }

    /** The node counts its live values before it has heard the clocks of the others. */
    @Test
    void valuesCountAgainOnceAClockIsKnownToBeAhead() {
        Key key = key(0);
        put(key, HOUR / 2);
        story.moveClock(WRONG, HOUR);
        story.cut(WRONG, N1);
        story.cut(WRONG, N3);
        story.killFor(WRONG, millis(100));
        story.waitUntil(() -> story.isUp(WRONG), seconds(3));
        assertThat(count(WRONG)).isZero();
        story.reconnect(WRONG, N1);
        story.reconnect(WRONG, N3);
        story.waitFor(seconds(3));
        assertThat(count(WRONG)).isEqualTo(1);
    }
}
