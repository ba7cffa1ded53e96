package dev.minidynamo.simulation.promises.fulldisk;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.replica.ReadEligibility;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * P9. Three nodes share a disk that is full, and the last refused write has reached only one of
 * them. Then their machine is switched off for a while.
 */
class ReadsGoOnWithFullDisksTest {

    private static final Key KEY = key(0);

    @ParameterizedTest(name = "off for {0} ms")
    @ValueSource(longs = {1_000, 2 * GRACE})
    void readsGoOn(long offMillis) {
        Story story = Story.ofNodes(3).start();
        story.put(N1, KEY, w(3, STRICT));
        story.fillDisk(N2);
        story.fillDisk(N3);
        int next = 1;
        while (story.tryPut(N1, key(next), w(2)) instanceof WriteOutcome.Written) {
            next++;
        }
        story.waitFor(seconds(1));
        story.fillDisk(N1);

        story.killAllFor(offMillis);
        story.waitFor(offMillis + seconds(30));

        assertThat(story.get(N1, KEY, r(2)))
                .as("n2 lacks %d partitions", story.node(N2).catchUp().pendingPartitions())
                .isFound();

        story.restart(N2);
        story.waitFor(seconds(5));
        Key refused = key(next);
        assertThat(story.node(N2).catchUp().readEligibility(refused) == ReadEligibility.YES)
                .as("n2 answers for the key that it could not store")
                .isEqualTo(offMillis < GRACE);

        story.nodes().forEach(story::freeDisk);
        story.waitUntil(() -> story.isSettled(N1, N2, N3), seconds(20));
    }
}
