package dev.minidynamo.simulation.promises.lists;

import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** P15: an export through a node that has missed a write. */
class ExportsIncludeMissedWritesTest {

    private static final Key KEY = key(0);

    private final Story story = Story.ofNodes(3).withoutAntiEntropy().start();

    /**
     * Stores the key on all nodes, and kills the node {@code stale}. Returns a running node through
     * which the test can write.
     */
    private int storeAndKill(int stale) {
        int writer = (stale + 1) % 3;
        story.put(writer, KEY, w(3));
        story.pauseHints(writer);
        story.killFor(stale, seconds(4));
        story.waitFor(seconds(3));
        return writer;
    }

    private ListOutcome.Page export(int at) {
        story.waitFor(seconds(6));
        PendingAnswer<ListOutcome> outcome =
                story.clientOf(at).list(/* after= */ null, 100, /* withValues= */ true, r(2));
        return (ListOutcome.Page) story.waitForAnswer(outcome, seconds(5));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anOverwrittenKeyHasItsNewValue(int stale) {
        WriteOutcome written = story.tryPut(storeAndKill(stale), KEY, w(2));
        assertThat(export(stale).values().getFirst().getFirst().version())
                .isEqualTo(((WriteOutcome.Written) written).version());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aDeletedKeyIsLeftOut(int stale) {
        story.delete(storeAndKill(stale), KEY, w(2));
        assertThat(export(stale).entries()).isEmpty();
    }
}
