package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The exception of P5. n3 misses a write, and n2 loses power. With sync=interval, a strict read of
 * these two can miss the write, although n1 has it.
 */
@Execution(ExecutionMode.CONCURRENT)
class StrictReadsNeedSyncedWritesTest {

    @Test
    void withSyncAlwaysAStrictReadFindsEveryAcknowledgedWrite() {
        assertThat(missedOfTen(SyncMode.ALWAYS)).isZero();
    }

    @Test
    void withAnIntervalItCanMissOne() {
        assertThat(missedOfTen(new SyncMode.Interval(100))).isPositive();
    }

    private static int missedOfTen(SyncMode sync) {
        Story story = Story.ofNodes(3).rareAntiEntropy().sync(sync).start();
        int missed = 0;
        for (int i = 0; i < 10; i++) {
            Key key = key(i);
            story.delayMessages(N1, N2, millis(20));
            story.cut(N2, N3);
            story.put(N2, key, w(2, STRICT));
            story.cutPowerFor(N2, millis(100));
            story.reconnect(N2, N3);
            story.waitFor(millis(600));
            ReadOutcome read = story.get(N2, key, r(2, STRICT));
            missed += read instanceof ReadOutcome.NotFound && read.rounds().strict() ? 1 : 0;
            story.waitFor(seconds(7.03));
        }
        return missed;
    }
}
