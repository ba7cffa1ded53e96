package dev.minidynamo.simulation.story;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.simulation.invariants.StoryMonitor;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The invariants detect a bug in a story even if the story asserts nothing itself. */
@Execution(ExecutionMode.CONCURRENT)
class StoryTest {

    private static final Key LUNCH = key("lunch");

    /** Empties a disk without telling the invariants, as if the store had lost its data. */
    private static void loseDataSecretly(Story story, int node) {
        story.restart(node);
        story.disk(node).lose();
    }

    @Test
    void aLostValueIsNoticedAlsoAfterManyOtherKeys() {
        Story story = Story.ofNodes(3).start();
        keys(0, StoryMonitor.MAX_SIMILAR_KEYS + 1).forEach(key -> story.get(N1, key, r(2)));
        story.put(N1, LUNCH, "soup", w(3));
        loseDataSecretly(story, N2);

        assertThatThrownBy(() -> story.waitFor(seconds(1))).hasMessageStartingWith("I7: n2 held");
        assertThat(story.cluster().keys).hasSize(StoryMonitor.MAX_SIMILAR_KEYS + 1);
    }

    @Test
    void aStepThatFailsFailsItsStory() {
        Story story = Story.ofNodes(3).start();
        story.kill(N3);

        assertThatThrownBy(() -> story.put(N1, LUNCH, w(3)))
                .hasMessageContaining("a step of the story");
        assertThatThrownBy(() -> story.delete(N1, LUNCH, w(3)))
                .hasMessageContaining("a step of the story");
        assertThat(story.state()).contains("n1 reads=YES keys=", "n3 is down");
    }

    @Test
    void anExcuseAppliesToOneInvariantOnly() {
        Story story = Story.ofNodes(3).start();
        story.mayBreak("I7", "the stores lose their data");
        story.put(N1, LUNCH, "soup", w(3));
        story.nodes().forEach(node -> loseDataSecretly(story, node));

        assertThatThrownBy(() -> story.waitFor(seconds(1))).hasMessageStartingWith("I1:");
        assertThatThrownBy(story::end).hasMessageStartingWith("I14:");
    }

    @Test
    void aStaleStrictReadIsNoticed() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().start();
        story.cut(N1, N3);
        story.put(N1, LUNCH, "soup", w(2, STRICT));
        story.decideFates((_, request) ->
                request instanceof Request.Read
                        ? RequestFate.answeredWith(_ -> new Reply.Missing())
                        : RequestFate.SENT);
        story.get(N3, LUNCH, r(2, STRICT));

        assertThatThrownBy(story::end).hasMessageStartingWith("I6:");
    }

    @Test
    void aLostValueOfACartIsNoticed() {
        Story story = Story.ofNodes(3).start();
        story.put(N1, cart("ann"), "milk", w(3));
        story.nodes().forEach(node -> loseDataSecretly(story, node));

        assertThatThrownBy(story::end).hasMessageStartingWith("S1:");
    }

    @Test
    void nodesCanBeUnequalAndHaveTheTimesOfProduction() {
        Story story =
                Story.ofNodes(3)
                        .productionTimes()
                        .stores((node, store) ->
                                node == N3 ? store.withMinFreeDiskBytes(Long.MAX_VALUE) : store)
                        .start();
        story.put(N1, LUNCH, "soup", w(3));
        FolderCopy monday = story.backUp(N1);
        story.delete(N2, LUNCH, w(3));

        story.waitFor(minutes(3));
        assertThat(story.holds(N1, LUNCH)).isTrue();
        story.waitUntil(() -> !story.holds(N1, LUNCH), minutes(3));
        story.restore(N1, monday);
        story.waitUntil(story::isSettled, minutes(1));

        assertThat(story.get(N1, LUNCH, r(3, STRICT))).isMissing();
    }
}
