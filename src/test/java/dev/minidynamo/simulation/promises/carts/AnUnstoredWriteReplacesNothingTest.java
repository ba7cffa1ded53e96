package dev.minidynamo.simulation.promises.carts;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

@DisplayName("P14: a write of a cart that no owner has stored replaces nothing")
class AnUnstoredWriteReplacesNothingTest {

    private final Key cart = cart("ann");
    private final Story story = Story.ofNodes(3).start();

    private Siblings held() {
        return story.getCart(N1, cart, r(3));
    }

    private List<String> values() {
        return held().values().stream()
                .map(v ->
                        new String(
                                v.value(),
                                0,
                                Math.min(8, v.value().length),
                                StandardCharsets.UTF_8))
                .toList();
    }

    private void fillDisks(int... nodes) {
        for (int i : nodes) {
            story.fillDisk(i);
        }
        for (int i = 0; i < 200; i++) {
            story.tryPut(i % 3, key(1000 + i), w(2, STRICT));
        }
    }

    @Test
    void aRefusedWriteReplacesNothing() {
        story.put(N1, cart, "milk", w(2));
        Siblings context = held().context();
        story.put(N2, cart, "x".repeat(600_000), w(2));
        story.waitFor(seconds(1));
        assertThat(story.tryPut(N1, cart, "y".repeat(600_000), w(2).withContext(context)))
                .isInstanceOf(WriteOutcome.Conflict.class);
        story.put(N1, cart, "bread", w(2));
        story.waitFor(seconds(3));
        assertThat(values()).contains("milk", "bread");
    }

    @Test
    void aWriteThatNobodyStoredReplacesNothingAfterPruning() {
        story.put(N1, cart, "milk", w(2));
        Siblings context = held().context();
        for (int i = 0; i < 17; i++) {
            story.put(N1, cart, "t" + i, w(2));
        }
        fillDisks(N1, N2, N3);
        assertThat(story.tryPut(N1, cart, "cake", w(2).withContext(context)))
                .isInstanceOf(WriteOutcome.DiskFull.class);
        story.waitFor(seconds(1));
        story.nodes().forEach(story::freeDisk);
        story.waitFor(seconds(3));
        story.put(N2, cart, "tea", w(2));
        story.waitFor(seconds(25));
        assertThat(held().seen()).isEmpty();
        assertThat(values()).contains("milk").doesNotContain("cake");
        story.put(N1, cart, "bread", w(2));
        story.waitFor(seconds(3));
        assertThat(values()).as("after bread").contains("milk", "bread");
    }
}
