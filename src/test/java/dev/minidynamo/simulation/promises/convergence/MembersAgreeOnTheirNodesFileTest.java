package dev.minidynamo.simulation.promises.convergence;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.N6;
import static dev.minidynamo.simulation.story.StoryTerms.N7;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.removingDead;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/**
 * P4, P5. Nodes restart with another {@code nodes.json}, which applies once all of them have it.
 */
@Execution(ExecutionMode.CONCURRENT)
class MembersAgreeOnTheirNodesFileTest {

    private static final Key KEY = key(0);
    private static final int KEYS = 400;
    private final Story story = Story.ofNodes(3).spares(1).start();

    /**
     * Writes keys, restarts all nodes with these members, and returns the highest number of keys
     * that strict reads report as missing in one round of reads.
     */
    private static int mostMissing(Story story, int... members) {
        for (int key = 0; key < KEYS; key++) {
            story.put(key % 3, key(key), w(3, STRICT));
        }
        story.waitFor(seconds(3));
        story.restartAllWithMembers(members);
        int most = 0;
        int found = 0;
        for (int i = 0; i < 100 && found < KEYS; i++) {
            story.waitFor(millis(100));
            int missing = 0;
            found = 0;
            for (int key = 0; key < KEYS; key++) {
                if (story.isUp(key % 3)) {
                    ReadOutcome read = story.get(key % 3, key(key), r(2, STRICT));
                    missing += read instanceof ReadOutcome.NotFound ? 1 : 0;
                    found += read instanceof ReadOutcome.Value ? 1 : 0;
                }
            }
            most = Math.max(most, missing);
        }
        assertThat(found).isEqualTo(KEYS);
        return most;
    }

    @Test
    @DisplayName("P5: three nodes become seven, and no key is missing meanwhile")
    void moreNodesHideNoKey() {
        Story seven = Story.ofNodes(3).spares(4).start();
        assertThat(mostMissing(seven, N1, N2, N3, N4, N5, N6, N7)).isZero();
    }

    private ClusterConfig config(int node) {
        return story.node(node).ring().members().config();
    }

    private boolean isStrict(int at, int r) {
        return story.get(at, KEY, r(r, STRICT)).rounds().strict();
    }

    private boolean isEverywhere(int r, int w) {
        return story.cluster().nodes.stream()
                .limit(3)
                .map(SimNode::node)
                .allMatch(node ->
                        node != null
                                && node.ring().members().config().r() == r
                                && node.ring().members().config().w() == w);
    }

    @Test
    @DisplayName("r and w hold once every node has the file")
    void rAndWHoldOnceEveryNodeHasTheFile() {
        story.restartWith(List.of(N1, N2), nodesFile(N1, N2, N3).r(1).w(3));
        story.waitFor(seconds(6));
        assertThat(isEverywhere(2, 2)).isTrue();
        story.restartWith(List.of(N3), nodesFile(N1, N2, N3).r(1).w(3));
        story.waitUntil(() -> isEverywhere(1, 3), seconds(20));
        story.waitUntil(() -> story.isSettled(N1, N2, N3), seconds(20));
        assertThat(story.tryPut(N1, KEY, w(3, STRICT)).rounds().strict()).isTrue();
        assertThat(isStrict(N2, 1)).isTrue();
        assertThat(story.tryPut(N1, KEY, w(2, STRICT)).rounds().strict()).isFalse();
    }

    @Test
    @DisplayName("r and w stay those of the cluster when a node joins")
    void rAndWStayWhenANodeJoins() {
        story.restartWith(List.of(N1), nodesFile(N1, N2, N3).r(1).w(3));
        story.waitFor(seconds(6));
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.changeRing(N2, joining(N4));
        assertThat(config(N1).nodes()).hasSize(4);
        assertThat(config(N1).w()).isEqualTo(2);
        assertThat(config(N4).w()).isEqualTo(2);
    }

    @Test
    @DisplayName("Another n holds with its r and w once every node has the file")
    void anotherNHoldsOnceEveryNodeHasTheFile() {
        List<Integer> all = List.of(N1, N2, N3);
        story.restartWith(List.of(N1), nodesFile(all).n(2).r(1).w(2));
        story.waitFor(seconds(6));
        assertThat(config(N1).n()).isEqualTo(3);
        assertThat(isStrict(N1, 1)).isFalse();
        assertThat(isStrict(N1, 2)).isTrue();
        story.restartWith(List.of(N2, N3), nodesFile(all).n(2).r(1).w(2));
        story.waitUntil(() -> config(N1).n() == 2, seconds(20));
        assertThat(config(N1).r()).isEqualTo(1);
        assertThat(isStrict(N1, 1)).isTrue();
        // Strict writes are refused for a while, because n3 may hold data that the two owners of
        // the key have not received yet.
        story.waitUntil(this::takesStrictWrites, seconds(20));
    }

    private boolean takesStrictWrites() {
        return story.tryPut(N1, KEY, w(2, STRICT)) instanceof WriteOutcome.Written;
    }

    /**
     * A new r and w apply once every member that the file lists has them. This holds even if the
     * node that leads changes of the ring has joined at runtime and is not in the file.
     */
    @Test
    @Tag("slow")
    void theQuorumsOfTheFileComeToHold() {
        Story four = Story.ofNodes(4).start();
        four.killFor(N1, seconds(10));
        four.loseDisk(N1);
        four.waitFor(seconds(3));
        four.changeRing(N2, removingDead(N1));
        four.waitFor(seconds(12));
        four.changeRing(N2, joining(N1));
        four.waitUntil(() -> four.isSettled(N1, N2, N3, N4), seconds(30));

        List<Integer> listed = List.of(N2, N3, N4);
        four.restartWith(listed, nodesFile(listed).r(1).w(3));
        four.waitFor(minutes(2));

        assertThat(four.node(N2).ring().members().config().w()).isEqualTo(3);
    }
}
