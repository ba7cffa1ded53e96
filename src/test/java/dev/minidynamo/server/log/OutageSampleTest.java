package dev.minidynamo.server.log;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryCopies;
import dev.minidynamo.store.NodeStatus;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.ArrayList;
import java.util.List;

/** What the log makes of the counters of a whole node, which runs in the simulator. */
@Execution(ExecutionMode.CONCURRENT)
class OutageSampleTest {

    private Story story;
    private final List<String> lines = new ArrayList<>();
    private final OutageLog log = new OutageLog((_, line) -> lines.add(line));
    private long nowMillis;
    private long overloads;

    private void watchN1For(int seconds) {
        for (int i = 0; i < seconds; i++) {
            log.check(OutageSample.of(story.node(N1), overloads), nowMillis += 1_000);
            story.waitFor(seconds(1));
        }
    }

    @Test
    void requestsThatWereRefusedAtALimitAreCounted() {
        story = Story.ofNodes(3).start();
        watchN1For(1);
        overloads = 7;
        watchN1For(6);

        assertThat(lines)
                .containsExactly("Requests that failed because this node is overloaded: 7.");
    }

    @Test
    void theRepairsOfAHealthyClusterAreNotLogged() {
        story = Story.ofNodes(3).start();
        watchN1For(2);
        StoryCopies copies = story.copies();
        story.plant(N2, key("read"), copies.value(60_000, 20));
        story.plant(N2, key("cold"), copies.value(60_000, 20));
        story.waitFor(10);
        story.get(N1, key("read"), r(3));
        watchN1For(6);

        NodeStatus status = story.node(N1).status();
        assertThat(status.coordinator().repairs()).isPositive();
        assertThat(status.antiEntropy().totalPulled()).isPositive();
        assertThat(lines).isEmpty();
    }

    @Test
    void failedReadsAndWritesAreCounted() {
        story = Story.ofNodes(3).start();
        watchN1For(2);
        story.kill(N2);
        story.kill(N3);
        watchN1For(5);

        story.get(N1, key("milk"), r(2));
        story.get(N1, key("milk"), r(2));
        story.tryPut(N1, key("milk"), w(2));
        watchN1For(2);

        assertThat(lines)
                .contains("Reads and lists that failed: 2.", "Writes that were rejected: 1.");
    }

    @Test
    void theHintsForARemovedMemberGetAClosingLine() {
        story = Story.ofNodes(3).n(2).r(1).w(1).start();
        story.kill(N3);
        watchN1For(5);
        for (int i = 0; i < 20; i++) {
            story.put(N1, key("key" + i), w(2));
        }
        watchN1For(2);
        long kept = story.node(N1).hints().status().count();

        story.changeRing(N1, ring -> ring.without(id(N3)));
        story.waitUntil(() -> story.node(N1).hints().status().count() == 0, seconds(30));
        story.waitFor(seconds(5));
        watchN1For(2);

        assertThat(lines)
                .anySatisfy(line ->
                        assertThat(line)
                                .startsWith("No hints for n3 are left.")
                                .contains("Taken over after the removal of n3: " + kept + "."));
    }
}
