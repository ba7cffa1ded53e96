package dev.minidynamo.simulation.promises.overload;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/** P12. Requests go around a node whose links are slow, or whose disk hangs. */
@Execution(ExecutionMode.CONCURRENT)
class ASlowNodeDelaysNobodyTest {

    private long slowReads(Story story, List<Key> keys) {
        return keys.stream()
                .filter(key -> {
                    long before = story.now();
                    ReadOutcome read = story.get(N2, key, r(2));
                    assertThat(read).isFound();
                    return story.now() - before > 100;
                })
                .count();
    }

    /** A newcomer does not wait for the slow n1, because n2 and n3 suffice. */
    @Test
    void aSlowPeerIsBypassed() {
        Story story = Story.ofNodes(3).spares(1).start();
        Ring next = story.ringOf(N1, N2, N3, N4);
        List<Key> keys = keys(0, 1_000);
        keys.forEach(key -> story.put(N2, key, w(3)));
        List<Key> read =
                keys.stream()
                        .filter(key -> next.preferenceList(key).isOwner(id(N1)))
                        .limit(60)
                        .toList();
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        for (int other = 1; other < 4; other++) {
            story.slowLink(N1, other, millis(150));
        }
        story.waitFor(seconds(5));
        assertThat(slowReads(story, read)).as("before the join").isZero();
        story.changeRing(N2, joining(N4));
        story.waitFor(seconds(10));
        assertThat(slowReads(story, read)).as("of 60 reads, ten seconds into the join").isZero();
        assertThat(story.node(N4).catchUp().pendingPartitionSet().cardinality())
                .as("partitions left to copy")
                .isZero();
    }

    @Test
    @DisplayName("P12: what waits for a disk that hangs is bounded, and hinted elsewhere")
    void theQueueOfAHangingDiskIsBounded() {
        Story story = Story.ofNodes(3).start();
        story.disk(N1).setSyncMillis(hours(1));
        int written = 0;
        for (int i = 0; i < 150; i++) {
            PendingAnswer<WriteOutcome> outcome =
                    story.clientOf(N2).put(key(i % 4), bytes(4 << 10), w(2));
            story.waitFor(millis(30));
            written += outcome.answer() instanceof WriteOutcome.Written ? 1 : 0;
        }
        assertThat(written).isGreaterThan(100);
        assertThat(story.node(N1).store().status().log().waitingBytes())
                .isBetween(48L << 10, (long) SimNodeOptions.MAX_QUEUE_BYTES);
    }
}
