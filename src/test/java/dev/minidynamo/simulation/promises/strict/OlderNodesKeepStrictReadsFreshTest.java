package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Tests strict requests while some nodes still run the older release. That release uses the same
 * messages, but takes the version of a strict write from its own clock, and writes again with a new
 * version if a replica had a newer one.
 */
class OlderNodesKeepStrictReadsFreshTest {

    private static final int QUORUM = 2;
    private static final Key KEY = key(0);

    /**
     * Imitates a strict put of the older release. Without fallbacks, each of its rounds is the same
     * as a sloppy write.
     */
    private static WriteOutcome releasedPut(Story story, int at) {
        WriteOutcome first = story.tryPut(at, KEY, w(QUORUM));
        boolean superseded =
                first.replicas().stream().anyMatch(answer -> answer.answer() == Kind.SUPERSEDED);
        return superseded ? story.tryPut(at, KEY, w(QUORUM)) : first;
    }

    @Test
    @DisplayName("P5: a strict read finds the last write, whichever version wrote it")
    void aStrictReadFindsTheLastWriteOfEitherVersion() {
        Story story = Story.ofNodes(3).r(QUORUM).w(QUORUM).withoutAntiEntropy().start();
        story.moveClock(N1, -millis(200));
        story.moveClock(N2, millis(200));
        for (int i = 0; i < 60; i++) {
            int writer = i % 3;
            int reader = (i + 1 + i / 3 % 2) % 3;
            int missed = (i + 2) % 3;
            story.cut(writer, missed);
            WriteOutcome outcome =
                    i / 3 % 2 == 0
                            ? releasedPut(story, writer)
                            : story.tryPut(writer, KEY, w(QUORUM, STRICT));
            story.reconnect(writer, missed);
            assertThat(outcome).isWritten();
            Version written = ((WriteOutcome.Written) outcome).version();
            assertThat(story.get(reader, KEY, r(QUORUM, STRICT)))
                    .isInstanceOfSatisfying(
                            ReadOutcome.Value.class,
                            value -> assertThat(value.cell().version()).isEqualTo(written));
        }
    }
}
