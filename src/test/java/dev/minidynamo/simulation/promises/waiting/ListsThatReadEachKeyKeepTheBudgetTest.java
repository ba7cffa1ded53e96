package dev.minidynamo.simulation.promises.waiting;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.extensions.waiting.ReadState;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** P17. Ten clients wait for pages of 100 keys, in a cluster of five in which nothing changes. */
@Tag("slow")
class ListsThatReadEachKeyKeepTheBudgetTest {

    /** The budget is 400 reads a second, each with at most three messages. */
    private static final int MAX_MESSAGES = 400 * 3;

    private final Story story = Story.ofNodes(5).withoutAntiEntropy().asInProduction().start();
    private int messages;

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"cart/, SLOPPY", "user/, STRICT"})
    void theNodeSendsNoMoreReadsThanItsBudget(String prefix, QuorumMode mode) {
        OperationOptions options = r(2, mode);
        for (int i = 0; i < 110; i++) {
            story.put(N1, key(prefix + (100 + i)), w(3));
        }
        for (int i = 0; i < 10; i++) {
            StoryRange range = StoryRange.ofPrefix(prefix).between(prefix + (100 + i), "");
            String tag = ReadState.of(story.list(N1, range, 100, options)).tag();
            story.clientOf(N1).awaitList(range, tag, seconds(60), options);
        }
        story.waitFor(seconds(1));
        story.onRequest((from, _, request) ->
                messages += from == N1 && request instanceof Request.Read ? 1 : 0);

        story.waitFor(seconds(2));

        assertThat(messages / 2).as("reads sent to peers in a second").isLessThan(MAX_MESSAGES);
    }
}
