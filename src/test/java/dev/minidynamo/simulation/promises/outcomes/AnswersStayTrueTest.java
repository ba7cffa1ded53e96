package dev.minidynamo.simulation.promises.outcomes;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/** P2. A successful write reaches the owners that missed it, and a refused one does not appear. */
@Execution(ExecutionMode.CONCURRENT)
class AnswersStayTrueTest {

    @Test
    @DisplayName("P2: the coordinator's own copy is hinted for too, by another primary")
    void aCoordinatorWhoseDiskIsFullIsHintedForToo() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().start();
        Key key = key(0);
        story.fillDisk(N1);
        WriteOutcome last = null;
        for (int i = 0; i < 60; i++) {
            last = story.tryPut(N1, key, w(2, STRICT));
        }
        assertThat(last).isWritten();
        assertThat(story.versionAt(N1, key)).isNotEqualTo(story.versionAt(N2, key));
        story.freeDisk(N1);
        story.waitUntil(
                () -> story.versionAt(N2, key).equals(story.versionAt(N1, key)), seconds(20));
    }

    /** The network delivers a write twice, and a client merges the full cart in between. */
    @ParameterizedTest(name = "after {0} other refusals, the cart has {1} values")
    @CsvSource({"0, 1", "999, 1", "1000, 2"})
    @Tag("slow")
    void aWriteStaysRefusedWhileTheOwnersRememberIt(int laterRefusals, int values) {
        Story story = Story.ofNodes(3).r(3).w(3).start();
        List<Runnable> duplicates = new ArrayList<>();
        story.onRequest((from, to, request) -> {
            if (request instanceof Request.Write) {
                duplicates.add(() -> story.node(to).handler().handle(id(from), request, _ -> {}));
            }
        });
        Key cart = cart("ann");
        for (int i = 0; i < SiblingLimits.DEFAULT.maxValues(); i++) {
            story.put(N1, cart, "thing " + i, w(2));
        }
        duplicates.clear();
        assertThat(story.tryPut(N1, cart, "too many", w(2)))
                .isInstanceOf(WriteOutcome.Conflict.class);
        List<Runnable> refused = List.copyOf(duplicates);
        for (int i = 0; i < laterRefusals; i++) {
            assertThat(story.tryPut(N3, cart, "another", w(2)))
                    .isInstanceOf(WriteOutcome.Conflict.class);
        }
        story.put(N2, cart, "merged", w(2).withContext(read(story, cart).context()));

        if (values > 1) {
            story.mayBreak("S3", "an owner remembers only its last 1,000 refusals");
        }
        refused.forEach(Runnable::run);
        story.waitFor(seconds(1));

        assertThat(refused).hasSize(2);
        assertThat(read(story, cart).values()).hasSize(values);
    }

    private static Siblings read(Story story, Key cart) {
        return story.getCart(N1, cart, r(3));
    }
}
