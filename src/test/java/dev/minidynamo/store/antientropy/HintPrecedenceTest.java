package dev.minidynamo.store.antientropy;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

@DisplayName("Anti-entropy gives way to hints, but not for ever (P4)")
@Execution(ExecutionMode.CONCURRENT)
class HintPrecedenceTest {

    private static final int KEYS = 3_000;

    @Test
    void endlessHintsDelayEachComparisonByTheLongestWait() {
        HintPrecedence hints = new HintPrecedence();
        List<Long> rounds = new ArrayList<>();
        for (long now = 1; now < 300_000; now++) {
            hints.onHintStored(now);
            if (now % 1_000 == 0 && hints.admitRound(now)) {
                rounds.add(now);
                hints.onCompared();
            }
        }
        assertThat(rounds).containsExactly(121_000L, 242_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {HintPrecedence.MIN_HINTS - 1, HintPrecedence.MIN_HINTS})
    @Tag("slow")
    void manyHintsEndAComparisonThatIsUnderWay(int hints) {
        Story story = Story.ofNodes(2).n(2).r(1).w(1).asInProduction().startWithKeys(0);
        story.node(N1).antiEntropy().setEnabled(false);
        for (int i = 0; i < 2_000; i++) {
            story.plant(N1, key(i), story.copies().value(minutes(1), 20));
        }
        story.waitUntil(() -> story.copies().countAt(N2) > 0, seconds(10));

        for (int i = 0; i < hints; i++) {
            story.node(N2).antiEntropy().onHintStored();
        }

        assertThat(story.copies().convergeWithin(seconds(2)))
                .isEqualTo(hints < HintPrecedence.MIN_HINTS);
        assertThat(story.copies().convergeWithin(seconds(10))).isTrue();
    }

    /** The links are slow, so that a comparison begins before many hints have arrived. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aMissedWriteTravelsOnceEvenIfTheHintsStop(boolean stop) {
        Story story =
                Story.ofNodes(3)
                        .stores((node, small) ->
                                small.withMaintenance(
                                        StoreOptions.defaults("sim", id(node)).maintenance()))
                        .hints(_ -> HintOptions.of(true, SyncMode.ALWAYS))
                        .antiEntropy(_ -> AntiEntropyOptions.of(true, 1_000, 20_000))
                        .start();
        story.killFor(N2, seconds(30));
        story.waitFor(seconds(5));
        for (int i = 0; i < KEYS; i++) {
            story.put(N1, key(i), w(2));
        }
        story.delayMessages(N1, N2, millis(300));
        story.delayMessages(N3, N2, millis(50));
        HintManager hints = story.node(N1).hints();
        story.waitUntil(() -> hints.status().count() < KEYS / 2, minutes(1));
        hints.setPaused(stop);

        Node returned = story.node(N2);
        story.waitUntil(() -> returned.store().queries().liveKeys() == KEYS, minutes(1));
        long delivered = hints.status().targets().getFirst().delivered();
        long stillToCome = stop ? 0 : hints.status().count();
        assertThat(delivered + stillToCome + returned.antiEntropy().status().totalPulled())
                .isLessThan(KEYS * 11 / 10);
    }
}
