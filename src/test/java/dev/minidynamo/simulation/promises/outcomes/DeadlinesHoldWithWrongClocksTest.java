package dev.minidynamo.simulation.promises.outcomes;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * P2. A write gets no version after its deadline, also in a cart and if clocks are or were wrong.
 */
@Execution(ExecutionMode.CONCURRENT)
class DeadlinesHoldWithWrongClocksTest {

    private static final Key KEY = key(0);
    private static final Key CART = cart("ann");
    private static final long HOUR = 3_600_000;
    private final Story story = Story.ofNodes(3).start();

    private long timeAt(int node) {
        return story.node(node).coordinator().versionMillis();
    }

    private WriteOutcome put(int node, Key key, long deadline) {
        ValueToWrite value = bytes(1);
        return story.tryPut(node, key, value, w(2).withDeadline(deadline));
    }

    private void leaveVersionsAnHourAhead() {
        story.moveAllClocks(HOUR);
        story.waitFor(seconds(15));
        story.put(N1, KEY, w(3));
        story.moveAllClocks(-HOUR);
        story.waitFor(seconds(15));
    }

    @Test
    void aLateWriteOfACartIsRejected() {
        assertThat(story.node(N1).ring().keepsSiblings(CART)).isTrue();
        assertThat(put(N1, CART, timeAt(N1) - 1)).isRejected();
    }

    @Test
    void writesAreInTimeWhileVersionsAreAheadOfTheClocks() {
        leaveVersionsAnHourAhead();
        assertThat(put(N2, KEY, timeAt(N2) + 2_500)).isWritten();
    }

    @Test
    void theVersionDecidesAndNotTheClock() {
        leaveVersionsAnHourAhead();
        assertThat(put(N2, KEY, story.machine(N2).clock.wallMillis() + 2_500)).isRejected();
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, -5_000, 400, 5_000, HOUR})
    void aNodeWithAWrongClockTellsTheTimeOfTheOthers(long offset) {
        story.moveClock(N1, offset);
        story.waitFor(seconds(15));
        assertThat(timeAt(N1) - timeAt(N2)).isBetween(-500L, 500L);
        assertThat(put(N2, KEY, timeAt(N1) + 2_500)).isWritten();
    }

    /** The version that n1 assigns is before the deadline, but the cluster's time is after it. */
    @Test
    void aNodeWithASlowClockRejectsAWriteThatIsOnlyJustLate() {
        story.moveClock(N1, -HOUR);
        story.waitFor(seconds(15));
        assertThat(put(N1, CART, timeAt(N2) - 100)).isRejected();
    }

    /**
     * A write of a cart waits at the paused n1, whose clock is behind, until long after its
     * deadline.
     */
    @ParameterizedTest
    @ValueSource(longs = {0, 60_000})
    void aLateWriteAtASlowClockAddsNoValue(long behindMillis) {
        story.moveClock(N1, -behindMillis);
        story.waitFor(seconds(5));
        long deadline = story.node(N1).coordinator().versionMillis() + 2_500;
        OperationOptions options = w(2).withDeadline(deadline);
        ValueToWrite abandoned = bytes(1);

        story.pauseFor(N1, seconds(30));
        story.clientOf(N1).put(CART, abandoned, options);
        story.waitFor(seconds(8));
        story.put(N2, CART, "later", w(2));
        story.resume(N1);
        story.waitFor(seconds(5));

        assertThat(story.get(N3, CART, r(3)).values()).hasSize(1);
    }
}
