package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.N6;
import static dev.minidynamo.simulation.story.StoryTerms.N7;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/**
 * P5, P3, without any fault. nodes.json adds n4 and n5. While these still copy, the next nodes.json
 * replaces n1 by n6 and n7. If n6 and n7 joined at once, they would never hear of the first ring.
 * They would copy from n4 and n5, which have nothing yet, and then answer.
 */
@Tag("slow")
class SuccessiveJoinsHideNoWriteTest {

    private static final int KEYS = 12_000;
    private static final int[] SECOND = {N1, N2, N3, N4, N5};
    private static final int[] THIRD = {N2, N3, N4, N5, N6, N7};

    private final Story story = Story.ofNodes(3).spares(4).rareAntiEntropy().start();

    private boolean hasRing(int node, int[] members) {
        var running = story.node(node);
        return running != null
                && running.ring().members().epoch() > 0
                && running.ring().nodes().equals(story.ringOf(members).nodes());
    }

    private List<Integer> owners(int[] members, Key key) {
        Ring ring = story.ringOf(members);
        return SimClusterSpec.order(ring, key).subList(0, 3);
    }

    @Test
    void aStrictReadFindsWhatAllOwnersHadStored() {
        List<Key> keys = keys(0, KEYS);
        keys.forEach(key -> story.put(N1, key, w(3, STRICT)));
        for (int old = 0; old < 3; old++) { // so that copying takes a while, as with much data
            for (int added = 3; added < 5; added++) {
                story.slowLink(old, added, millis(300));
            }
        }
        story.restartAllWithMembers(SECOND);
        story.waitUntil(() -> hasRing(N4, SECOND) && hasRing(N5, SECOND), minutes(1));
        story.waitFor(millis(500));
        story.restartAllWithMembers(THIRD);
        story.waitUntil(() -> hasRing(N6, THIRD) && hasRing(N7, THIRD), minutes(15));

        List<Key> moved =
                keys.stream()
                        .filter(key -> owners(SECOND, key).containsAll(List.of(N1, N4, N5)))
                        .filter(key -> owners(THIRD, key).containsAll(List.of(N6, N7)))
                        .limit(100)
                        .toList();
        assertThat(moved).isNotEmpty();
        List<String> missed = new ArrayList<>();
        long end = story.now() + 20_000;
        while (story.now() < end && missed.isEmpty()) {
            story.waitFor(millis(200));
            for (Key key : moved) {
                ReadOutcome read = story.get(N6, key, r(2, STRICT));
                if (read instanceof ReadOutcome.NotFound && read.rounds().strict()) {
                    missed.add(key.toString());
                }
            }
        }
        assertThat(missed).as("strict reads with 404, of %d keys", moved.size()).isEmpty();
    }
}
