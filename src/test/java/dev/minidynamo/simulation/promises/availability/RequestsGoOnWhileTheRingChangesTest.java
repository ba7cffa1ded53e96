package dev.minidynamo.simulation.promises.availability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.leaving;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.removingDead;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

@DisplayName("The ring changes while the cluster runs")
@Execution(ExecutionMode.CONCURRENT)
class RequestsGoOnWhileTheRingChangesTest {

    private static final int KEYS = 4;

    private final Story story = Story.ofNodes(3).spares(1).start();

    private void writeAll() {
        for (int key = 0; key < KEYS; key++) {
            story.put(key % 3, key(key), w(2, STRICT));
        }
    }

    private void readAll(int... at) {
        for (int key = 0; key < KEYS; key++) {
            for (int node : at) {
                assertThat(story.get(node, key(key), r(2, STRICT))).isFound();
            }
        }
    }

    private void join() {
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.changeRing(N2, joining(N4));
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), seconds(20));
    }

    @Test
    @DisplayName("A node joins, takes its share, and answers")
    void aNodeJoins() {
        writeAll();
        join();
        readAll(N1, N2, N3, N4);
        assertThat(story.node(N4).ring().members().epoch()).isEqualTo(1);
        assertThat(story.node(N4).ring().ownership(id(N4))).isBetween(0.15, 0.35);
    }

    @Test
    @DisplayName("The former owner answers beside a newcomer that has yet to catch up")
    void theFormerOwnerAnswersBesideANewcomer() {
        writeAll();
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.changeRing(N2, joining(N4));
        story.waitUntil(() -> story.node(N4).ring().nodes().size() == 4, seconds(5));
        story.cut(N4, N3);
        assertThat(story.node(N4).antiEntropy().status().partitionsToSynchronise()).isPositive();
        story.killFor(N1, seconds(10));
        for (int key = 0; key < KEYS; key++) {
            assertThat(story.get(N2, key(key), r(2))).isFound();
        }
    }

    @Test
    @DisplayName("A member leaves once others have all that it held")
    void aMemberLeaves() {
        writeAll();
        join();
        boolean[] left = {false};
        story.node(N1).gossip().onLeft(() -> left[0] = true);
        story.changeRing(N3, leaving(N1));
        story.waitUntil(() -> left[0], seconds(20));
        assertThat(story.node(N1).store().queries().isEmpty()).isTrue();
        assertThat(story.isSettled(N2, N3, N4)).isTrue();
        readAll(N2, N3, N4);
    }

    @Test
    @DisplayName("A dead member is taken out, and is refused when it comes back")
    void aDeadMemberIsTakenOut() {
        writeAll();
        join();
        story.killFor(N1, seconds(10));
        story.waitFor(seconds(4));
        assertThat(story.objectionTo(N3, leaving(N2))).contains("n1 does not answer");
        story.changeRing(N3, removingDead(N1));
        story.waitUntil(() -> story.isSettled(N2, N3, N4), seconds(20));
        readAll(N2, N3, N4);
        story.waitFor(seconds(12));
        assertThat(story.node(N1).gossip().isMember()).isFalse();
        assertThat(story.tryPut(N1, key(0), w(2, STRICT)))
                .isNotInstanceOf(WriteOutcome.Written.class);
        readAll(N2, N3, N4);
    }

    @Test
    @DisplayName("Two dead members are taken out together, since each would await the other")
    void twoDeadMembersAreTakenOutTogether() {
        Story five = Story.ofNodes(5).start();

        List.of(N1, N4).forEach(i -> five.killFor(i, seconds(100)));
        five.waitFor(seconds(4));
        assertThat(five.objectionTo(N2, removingDead(N1)))
                .contains(
                        "n4 does not answer", "if it is gone for good too, take them out together");
        five.changeRing(N2, removingDead(N1, N4));
        assertThat(five.node(N3).ring().nodes()).hasSize(3);
    }

    @Test
    @DisplayName("A member that dies while it leaves can be taken out")
    void aNodeThatDiesWhileItLeavesCanBeRemoved() {
        writeAll();
        join();
        story.changeRing(N3, leaving(N1));
        story.killFor(N1, seconds(100));
        story.waitFor(seconds(4));
        assertThat(story.node(N2).ring().nodes()).hasSize(4);
        story.changeRing(N3, removingDead(N1));
        story.waitUntil(() -> story.isSettled(N2, N3, N4), seconds(20));
        readAll(N2, N3, N4);
    }

    @Test
    @DisplayName(
            "Who leaves stays, if another one dies meanwhile and each key needs all the others")
    void aLeavingNodeStaysIfAnotherNodeDies() {
        writeAll();
        join();
        story.changeRing(N3, leaving(N4));
        story.killFor(N2, seconds(100));
        story.waitFor(seconds(4));
        story.changeRing(N3, removingDead(N2));
        story.waitUntil(() -> story.isSettled(N1, N3, N4), seconds(20));
        assertThat(story.node(N4).ring().members().staying()).contains(id(N4));
        readAll(N1, N3, N4);
    }

    @Test
    @DisplayName("Whoever was down during a change has the new ring after its start")
    void aRingOutlivesARestart() {
        writeAll();
        join();
        for (int i = 0; i < 4; i++) {
            story.cutPowerFor(i, millis(100));
        }
        story.waitUntil(() -> story.isUp(N1), seconds(10));
        assertThat(story.node(N1).ring().members().epoch()).isEqualTo(1);
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), seconds(20));
        readAll(N1, N2, N3, N4);
    }

    @Test
    @DisplayName("A node that restarts with another nodes.json goes on with the cluster's ring")
    void anotherFileDoesNotSplitTheCluster() {
        writeAll();
        story.giveFile(N1, nodesFile(N1, N2, N3, N4).withCarts());
        story.killFor(N1, millis(100));
        story.waitUntil(() -> story.isSettled(N1, N2, N3), seconds(20));
        story.waitFor(seconds(22));
        assertThat(story.node(N1).ring().nodes()).hasSize(3);
        assertThat(story.node(N1).status().events())
                .anyMatch(event -> event.text().startsWith("nodes.json names [n1, n2, n3, n4]"));
        writeAll();
        readAll(N1, N2, N3);
    }

    @Test
    @DisplayName("Once every node has the same other nodes.json, the ring is that of the file")
    void theSameFileEverywhereChangesTheRing() {
        writeAll();
        story.rollOutMembers(seconds(8), N1, N2, N3, N4);
        story.waitUntil(() -> story.isUp(N1), seconds(5));
        assertThat(story.node(N1).ring().nodes()).hasSize(3);
        story.waitUntil(() -> anyIsOn(1) && story.isSettled(N1, N2, N3, N4), seconds(30));
        assertThat(story.node(N4).ring().nodes()).hasSize(4);
        readAll(N1, N2, N3, N4);
    }

    @Test
    @DisplayName(
            "A file replaces a dead member although the change before it waits for that member")
    void aFileReplacesADeadMemberDuringAChange() {
        Story five = Story.ofNodes(3).spares(2).start();
        five.restartAllWithMembers(N1, N2, N3, N4);
        five.waitUntil(
                () -> five.isUp(N2) && five.node(N2).ring().nodes().size() == 4, seconds(30));

        five.restartAllWithMembers(N2, N3, N4, N5);

        five.waitUntil(
                () -> five.cluster().hasDesiredRing() && five.isSettled(N2, N3, N4, N5),
                minutes(1));
    }

    @Test
    @DisplayName("Old files do not take out a node that joined without one")
    void oldFilesDoNotTakeOutWhoJoined() {
        join();
        for (int i = 0; i < 3; i++) {
            story.killFor(i, millis(100));
            story.waitFor(seconds(3));
        }
        story.waitFor(seconds(5));
        assertThat(story.isSettled(N1, N2, N3, N4)).isTrue();
        assertThat(story.node(N1).ring().nodes()).hasSize(4);
    }

    @ParameterizedTest(name = "n{0}")
    @ValueSource(ints = {1, 2, 4})
    @DisplayName("Whoever crashes in the middle of a change, it goes on")
    void aCrashInTheMiddleOfAChangeDoesNotStopIt(int crashing) {
        writeAll();
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.beginRingChange(N3, joining(N4));
        story.waitUntil(() -> anyIsOn(1), seconds(5));
        story.cutPowerFor(crashing - 1, seconds(2));
        story.waitFor(seconds(3));
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), seconds(30));
        readAll(N1, N2, N3, N4);
    }

    private boolean anyIsOn(long epoch) {
        return story.nodes().stream()
                .map(story::node)
                .anyMatch(node -> node != null && node.ring().members().epoch() == epoch);
    }

    @Test
    @DisplayName("Of two wishes at once one comes true")
    void oneOfTwoConcurrentRingChangesSucceeds() {
        join();
        List<String> answers = new ArrayList<>();
        for (int at : List.of(N2, N3)) {
            story.runAt(
                    at,
                    asked ->
                            asked.ringChanges()
                                    .change(asked.ring().members().leaving(id(at)), answers::add));
        }
        story.waitUntil(() -> answers.size() == 2, seconds(10));
        assertThat(answers).filteredOn(String::isEmpty).hasSize(1);
        assertThat(answers).anyMatch(answer -> answer.contains("another change"));
    }

    @Test
    @DisplayName("P5: strict requests go on during a change, and read what was written last")
    void strictRequestsGoOnDuringAChange() {
        writeAll();
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.changeRing(N1, joining(N4));
        for (int i = 0; i < 60; i++) {
            Key key = key(i % KEYS);
            WriteOutcome put = story.tryPut(i % 4, key, w(2, STRICT));
            assertThat(put).isWritten();
            ReadOutcome get = story.get((i + 1) % 4, key, r(2, STRICT));
            assertThat(get)
                    .isInstanceOfSatisfying(
                            ReadOutcome.Value.class,
                            value ->
                                    assertThat(value.cell().version())
                                            .isEqualTo(((WriteOutcome.Written) put).version()));
        }
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("P3: no request fails because a member comes or goes")
    @Tag("slow")
    void noRequestFailsBecauseAMemberComesOrGoes(QuorumMode mode) {
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        serveDuring(mode, joining(N4), () -> story.isSettled(N1, N2, N3, N4));
        boolean[] left = {false};
        story.node(N4).gossip().onLeft(() -> left[0] = true);
        serveDuring(mode, leaving(N4), () -> left[0]);
    }

    /**
     * Begins a put at each of three nodes every millisecond, and lets the ring change meanwhile.
     */
    private void serveDuring(
            QuorumMode mode, UnaryOperator<Membership> change, BooleanSupplier over) {
        List<PendingAnswer<WriteOutcome>> puts = new ArrayList<>();
        for (int i = 0; i < 10_000 && (i < 2_000 || !over.getAsBoolean()); i++) {
            if (i == 100) {
                SimNodeTools.occupyBackground(story.machine(N3), seconds(1.5));
                story.beginRingChange(N2, change);
            }
            puts.add(story.clientOf(i % 3).put(key(i % KEYS), bytes(20), w(2, mode)));
            story.waitFor(millis(1));
        }
        assertThat(over.getAsBoolean()).isTrue();
        story.waitFor(seconds(2));
        assertThat(puts.stream().filter(put -> !(put.answer() instanceof WriteOutcome.Written)))
                .isEmpty();
    }
}
