package dev.minidynamo.simulation.promises.deletes;

import static dev.minidynamo.simulation.story.StoryTerms.*;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/**
 * P7 with sync=interval. A tombstone replaces an older hint just before the tombstone is removed.
 * The node confirms the removal only after it has synced the replacement, because a power loss
 * would otherwise bring the old hint back.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class AReplacedHintStaysReplacedTest {

    /**
     * The first case syncs each write, for comparison. The seed is chosen so that the power loss
     * destroys the unsynced record.
     */
    @ParameterizedTest(name = "interval {0} ms, seed {1}")
    @CsvSource({"0, 3", "1000, 3"})
    void aPowerLossAfterTheRemovalBringsNoValueBack(int intervalMillis, int seed) {
        Story story =
                Story.ofNodes(4)
                        .seed(seed)
                        .sync(
                                intervalMillis == 0
                                        ? SyncMode.ALWAYS
                                        : new SyncMode.Interval(intervalMillis))
                        .productionTimes()
                        .antiEntropy(given -> given.withTombstoneAges(seconds(20), days(10)))
                        .stores(store -> store.withMinFreeDiskBytes(Long.MAX_VALUE))
                        .start();
        Key milk = key("milk");
        List<Integer> order = story.preferenceList(milk);
        int first = order.get(0);
        int second = order.get(1);
        int third = order.get(2);
        int fallback = order.get(3);
        // These restarts make the passes of two owners' reapers follow each other closely, as they
        // do after a common start.
        story.killFor(first, 500);
        story.killFor(second, 700);
        story.waitFor(seconds(10));

        story.killFor(third, seconds(10));
        story.waitFor(seconds(5));
        story.put(first, milk, w(3));
        story.waitFor(seconds(2));
        story.killFor(fallback, seconds(125.3));
        story.waitFor(seconds(10));
        story.delete(first, milk, w(3));
        story.decideFates(
                // Losing the hints imitates a target that is full, or a long queue of hints.
                (_, request) ->
                        request instanceof Request.Write write
                                        && write.cause() == Request.Cause.HINT
                                ? RequestFate.LOST
                                : RequestFate.SENT);
        story.waitUntil(() -> story.isUp(fallback), minutes(7));
        story.pauseHints(fallback);
        story.waitUntil(
                () -> order.stream().noneMatch(node -> story.holds(node, milk)), minutes(3));

        story.cutPowerFor(fallback, seconds(1));
        story.decideFates((_, _) -> RequestFate.SENT);
        story.waitFor(seconds(20));

        assertThat(story.get(first, milk, r(3))).isMissing();
    }
}
