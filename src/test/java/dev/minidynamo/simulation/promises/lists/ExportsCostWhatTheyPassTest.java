package dev.minidynamo.simulation.promises.lists;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.IndexedCellLog;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** P16. Keys that were deleted while a member is down cost an export little, and no reads. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ExportsCostWhatTheyPassTest {

    private static final int DELETES = 300;
    private static final int PAGE_KEYS = 10;

    private List<Key> keys;
    private Story story;
    private int reads;
    private int pagesAsked;

    private void deleteWithAMemberDown(int nodes, String prefix, int count) {
        keys = IntStream.range(0, count).mapToObj(i -> key(prefix + (1000 + i))).toList();
        story = Story.ofNodes(nodes).withoutAntiEntropy().productionTimes().start();
        story.kill(N3);
        story.waitFor(seconds(10));
        keys.forEach(key -> story.delete(N1, key, w(2)));
    }

    private List<Key> export(StoryRange range) {
        story.decideFates((_, request) -> {
            reads += request instanceof Request.Read ? 1 : 0;
            pagesAsked +=
                    request instanceof Request.ListKeys || request instanceof Request.ListInTransit
                            ? 1
                            : 0;
            return RequestFate.SENT;
        });
        List<Key> exported = new ArrayList<>();
        Key after = null;
        do {
            ListOutcome.Page page =
                    (ListOutcome.Page)
                            story.waitForAnswer(
                                    story.clientOf(N1)
                                            .list(
                                                    range,
                                                    after,
                                                    PAGE_KEYS,
                                                    /* withValues= */ true,
                                                    r(2).withComplete(true)),
                                    seconds(20));
            page.entries().forEach(entry -> exported.add(entry.key()));
            after = page.next();
        } while (after != null);
        return exported;
    }

    private long hintsVisited() {
        return story.nodes().stream()
                .filter(story::isUp)
                .flatMap(node -> story.node(node).hints().logs().values().stream())
                .mapToLong(IndexedCellLog::entriesVisited)
                .sum();
    }

    @ParameterizedTest(name = "{0} nodes, in reverse: {1}, {2}")
    @CsvSource({"3, false, k, 300", "5, true, k, 100", "3, false, cart/, 40"})
    void aRunOfDeletesIsSkipped(int nodes, boolean reverse, String prefix, int count) {
        deleteWithAMemberDown(nodes, prefix, count);
        Key left = key(reverse ? "a" : "z");
        story.put(N1, left, w(2));
        long before = hintsVisited();

        assertThat(export(reverse ? StoryRange.ALL.reversed() : StoryRange.ALL))
                .containsExactly(left);

        assertThat(pagesAsked)
                .as("three rounds for a page, and three to skip")
                .isBetween(1, 6 * nodes);
        assertThat(reads).as("the messages of one complete read").isBetween(1, 3 * nodes);
        assertThat(hintsVisited() - before).isBetween(1L, (long) DELETES);
    }

    @ParameterizedTest(name = "{0} nodes")
    @CsvSource({"3", "5"})
    void deletesBetweenTheKeysNeedNoReads(int nodes) {
        deleteWithAMemberDown(nodes, "k", DELETES);
        List<Key> left = IntStream.range(0, DELETES / 5).mapToObj(i -> keys.get(5 * i)).toList();
        left.forEach(key -> story.put(N1, key, w(2)));
        story.waitFor(seconds(1));
        long before = hintsVisited();

        assertThat(export(StoryRange.ALL)).isEqualTo(left);

        assertThat(pagesAsked).isBetween(1, 3 * nodes * DELETES / PAGE_KEYS);
        assertThat(reads).as("at most one for each value").isLessThanOrEqualTo(left.size());
        assertThat(hintsVisited() - before).isBetween(1L, 15L * DELETES);
    }
}
