package dev.minidynamo.simulation.promises.convergence;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.leaving;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryNodesFile;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

@DisplayName("P4, P5: after a join, files still change the settings, but never the members")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class AGrownClusterTakesNewSettingsTest {

    private static final List<Integer> FIRST = List.of(N1, N2, N3);
    private static final List<Integer> FOUR = List.of(N1, N2, N3, N4);
    private static final List<Key> KEYS = keys(0, 20);

    private final Story story = Story.ofNodes(3).spares(2).start();

    private void join(int node) {
        story.startNewcomer(node);
        story.waitFor(seconds(2));
        story.changeRing(N1, joining(node));
    }

    private void growToFour() {
        KEYS.forEach(key -> story.put(N1, key, w(2, STRICT)));
        join(N4);
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), seconds(30));
    }

    private Membership ring() {
        return story.machine(N1).last().ring().members();
    }

    private void awaitCopies(int n, int... members) {
        story.waitUntil(() -> ring().config().n() == n && story.isSettled(members), seconds(60));
        for (Key key : KEYS) {
            assertThat(story.get(N1, key, r(ring().config().r(), STRICT))).isFound();
            assertThat(story.nodes()).filteredOn(node -> story.holds(node, key)).hasSize(n);
        }
    }

    private void assertThatNothingChanges() {
        Membership before = ring();
        story.waitFor(seconds(30));
        assertThat(ring()).isEqualTo(before);
    }

    private static StoryNodesFile file(List<Integer> members) {
        return nodesFile(members).withCarts();
    }

    @Test
    void theFirstFileCountsAgainOnceAGuestHasLeft() {
        growToFour();
        story.changeRing(N1, leaving(N4));
        story.waitUntil(() -> !story.isUp(N4) && story.isSettled(N1, N2, N3), seconds(30));

        story.restartWith(FIRST, file(FIRST).n(2));

        awaitCopies(2, N1, N2, N3);
    }

    @Test
    void aNewPrefixKeepsConcurrentWrites() {
        growToFour();
        story.restartWith(FOUR, nodesFile(FOUR));
        story.waitUntil(() -> ring().config().siblings().isEmpty(), seconds(30));
        awaitCopies(3, N1, N2, N3, N4);

        story.restartWith(FOUR, file(FOUR));
        story.waitUntil(() -> !ring().config().siblings().isEmpty(), seconds(30));
        awaitCopies(3, N1, N2, N3, N4);

        story.waitFor(seconds(3)); // A node that has just started may refuse writes.
        story.put(N1, cart("ann"), "milk", w(2, STRICT));
        story.put(N4, cart("ann"), "tea", w(2, STRICT));
        assertThat(story.get(N2, cart("ann"), r(2, STRICT)).values()).hasSize(2);
        assertThat(ring().membersFromFile()).isFalse();
    }

    @Test
    void aChangeWaitsForEveryMember() {
        growToFour();
        story.restartWith(FIRST, file(FOUR).n(4).w(3));
        assertThatNothingChanges();
        story.killFor(N4, seconds(31));
        assertThatNothingChanges();

        awaitCopies(4, N1, N2, N3, N4);
    }

    @Test
    void anOutdatedFileRemovesNoMemberAndChangesNoSetting() {
        growToFour();
        story.restartWith(FOUR, file(FOUR).n(2));
        awaitCopies(2, N1, N2, N3, N4);

        story.restartWith(FIRST, file(FIRST));

        assertThatNothingChanges();
        assertThat(story.node(N1).ringChanges().fileMonitor().difference())
                .contains("n=3", "list exactly the members [n1, n2, n3, n4]");
    }

    @Test
    void oneNodeWithAFileOfItsOwnChangesNothing() {
        growToFour();

        story.restartWith(List.of(N4), file(List.of(N4)).n(1).r(1).w(1));

        assertThatNothingChanges();
    }

    @Test
    void aFileDoesNotUndoTheZoneOfAJoin() {
        ClusterConfig.Member plain = SimClusterSpec.member(N4);
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.changeRing(
                N1,
                ring -> ring.with(new ClusterConfig.Member(id(N4), plain.address(), "b", null)));
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), seconds(30));

        story.restartWith(FOUR, file(FOUR).n(2));

        story.waitUntil(() -> ring().config().n() == 2, seconds(30));
        assertThat(ring().config().member(id(N4)).zone()).isEqualTo("b");
    }

    @Test
    void aJoinThatComesFirstMakesTheFileOutdated() {
        growToFour();
        story.restartWith(FIRST, file(FOUR).n(2));
        story.giveFile(N5, file(story.nodes()));
        story.waitFor(seconds(6));
        join(N5);
        story.waitUntil(story::isSettled, seconds(30));

        story.restart(N4);
        assertThatNothingChanges();

        story.restartWith(story.nodes(), file(story.nodes()).n(2));
        awaitCopies(2, N1, N2, N3, N4, N5);
    }
}
