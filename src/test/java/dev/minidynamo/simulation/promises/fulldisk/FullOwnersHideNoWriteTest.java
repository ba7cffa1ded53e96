package dev.minidynamo.simulation.promises.fulldisk;

import static dev.minidynamo.simulation.story.StoryTerms.*;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/**
 * P9. A cluster has more than N nodes of equal size, and they fill up. Two full owners refuse a
 * write, but the third owner and a fallback acknowledge it. The two full owners lack the write for
 * as long as they are full.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class FullOwnersHideNoWriteTest {

    /** The case with three nodes has no fallbacks, and is there for comparison. */
    @ParameterizedTest(name = "{0} nodes")
    @ValueSource(ints = {3, 4, 5})
    void acknowledgedKeysAreFoundAndListed(int nodes) {
        Story story = SpaceSteps.nodes(nodes).stores(store -> store.withIndexBytes(25_000)).start();
        List<Key> written =
                keys(0, 400).stream()
                        .filter(key -> story.tryPut(N1, key, w(2)) instanceof WriteOutcome.Written)
                        .toList();
        story.waitFor(minutes(1));

        List<String> wrong = new ArrayList<>();
        for (int quorum : List.of(2, 3)) {
            for (int node : story.nodes()) {
                long missing =
                        written.stream()
                                .filter(key ->
                                        story.get(node, key, r(quorum))
                                                instanceof ReadOutcome.NotFound)
                                .count();
                ListOutcome list =
                        story.waitForAnswer(
                                story.clientOf(node).list(1_000, r(quorum)), seconds(10));
                List<Key> unlisted = new ArrayList<>(written);
                ((ListOutcome.Page) list).entries().forEach(entry -> unlisted.remove(entry.key()));
                if (missing > 0 || !unlisted.isEmpty()) {
                    wrong.add(
                            "%s r=%d: %d get 404, %d are not listed"
                                    .formatted(id(node), quorum, missing, unlisted.size()));
                }
            }
        }

        assertThat(wrong).as("of %d acknowledged keys", written.size()).isEmpty();
        assertThat(story.nodes()).anyMatch(node -> story.node(node).store().isFull());
        assertThat(story.list(N1, StoryRange.ALL, 1_000, r(2).withComplete(true)).entries())
                .extracting(Reply.PageEntry::key)
                .containsAll(written);
        assertThat(story.get(N1, key("never written"), r(2))).isMissing();
    }
}
