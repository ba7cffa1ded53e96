package dev.minidynamo.simulation.promises.convergence;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.leaving;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.removingDead;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryNodesFile;
import dev.minidynamo.simulation.story.StoryTerms;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/** The dashboard adds a temporary node, the <i>visitor</i>, and removes it again. */
@DisplayName("P4, P5, P7: after a visit, files decide as much as they did before")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ATemporaryNodeLeavesNoTraceTest {

    private static final List<Integer> FIRST = List.of(N1, N2, N3);
    private static final List<Integer> FOUR = List.of(N1, N2, N3, N4);
    private static final List<Key> KEYS = keys(0, 20);

    private Story story;

    private void start(int members) {
        story = Story.ofNodes(members).spares(5 - members).start();
        KEYS.forEach(key -> story.put(N1, key, w(2, STRICT)));
    }

    private Membership ring() {
        return story.machine(N1).last().ring().members();
    }

    /**
     * Lets a node join, and returns what the dashboard remembers about the previous ring: its
     * number of changes, or null if its members did not come from {@code nodes.json}.
     */
    private Long join(int node) {
        Long temporarySince = ring().membersFromFile() ? ring().changes() : null;
        story.startNewcomer(node);
        story.waitFor(seconds(2));
        story.changeRing(N1, joining(node));
        story.waitUntil(this::isSettled, seconds(30));
        return temporarySince;
    }

    private void beginToLeave(int node, Long temporarySince) {
        story.changeRing(
                N1,
                ring -> story.node(N1).ringChanges().withLeaving(ring, id(node), temporarySince));
    }

    private void leave(int node, Long temporarySince) {
        beginToLeave(node, temporarySince);
        awaitLeave(node);
    }

    private void awaitLeave(int node) {
        story.waitUntil(
                () -> !story.isUp(node) && !ring().contains(id(node)) && isSettled(), seconds(60));
    }

    private void visit(int node) {
        leave(node, join(node));
    }

    private boolean isSettled() {
        return story.isSettled(
                story.nodes().stream()
                        .mapToInt(node -> node)
                        .filter(node -> ring().contains(id(node)))
                        .toArray());
    }

    private boolean hasMembers(List<Integer> members) {
        return ring().config().ids().equals(members.stream().map(StoryTerms::id).toList());
    }

    private void awaitAllKeysOn(List<Integer> members) {
        story.waitUntil(() -> hasMembers(members) && isSettled(), seconds(60));
        for (Key key : KEYS) {
            assertThat(story.get(N1, key, r(ring().config().r(), STRICT))).isFound();
            assertThat(members)
                    .filteredOn(node -> story.holds(node, key))
                    .hasSize(ring().config().n());
        }
    }

    private void assertThatMembersStay(List<Integer> members) {
        story.waitFor(seconds(20));
        assertThat(hasMembers(members)).as("members of %s", ring()).isTrue();
    }

    private static StoryNodesFile file(List<Integer> members) {
        return nodesFile(members).withCarts();
    }

    @Test
    void aFileAddsTheFormerVisitor() {
        start(3);
        visit(N4);

        story.restartWith(FIRST, file(FOUR));
        SimNodeTools.startAfterLeave(story.machine(N4));

        awaitAllKeysOn(FOUR);
    }

    @Test
    void aFileRemovesAMemberAfterTwoVisits() {
        start(3);
        visit(N4);
        visit(N5);

        story.kill(N3);
        story.restartWith(List.of(N1, N2), file(List.of(N1, N2)).n(2));

        awaitAllKeysOn(List.of(N1, N2));
    }

    @Test
    void allNodesMayRestartDuringTheVisitAndDuringTheLeave() {
        start(3);
        Long temporarySince = join(N4);
        FOUR.forEach(story::restart);
        story.waitFor(seconds(6));

        beginToLeave(N4, temporarySince);
        assertThat(ring().leaving()).isEqualTo(id(N4));
        FOUR.forEach(story::restart);

        awaitAllKeysOn(FIRST);
        assertThat(FIRST).allMatch(node -> story.node(node).ring().members().membersFromFile());
    }

    @Test
    void anOldFolderOfTheVisitorBringsNoDeletedValueBack() {
        start(3);
        Long temporarySince = join(N4);
        Key milk = KEYS.stream().filter(key -> story.holds(N4, key)).findFirst().orElseThrow();
        FolderCopy duringTheVisit = story.snapshot(N4);
        leave(N4, temporarySince);
        story.delete(N1, milk, w(3, STRICT));
        story.waitUntil(() -> FIRST.stream().noneMatch(node -> story.holds(node, milk)), 2 * GRACE);

        story.replaceFolder(N4, duringTheVisit);
        story.restartWith(FIRST, file(FOUR));
        SimNodeTools.startAfterLeave(story.machine(N4));

        assertThatMembersStay(FIRST);
        assertThat(story.node(N4).ringChanges().objectionToJoin()).contains("an earlier life");
        assertThat(story.get(N1, milk, r(3, STRICT))).isMissing();
    }

    @Test
    void anOldFileRemovesNoNodeThatJoinedBeforeTheVisit() {
        start(3);
        join(N4);
        story.restartWith(FOUR, file(FOUR));
        story.waitFor(seconds(6));
        visit(N5);

        story.restartWith(FIRST, file(FIRST));

        assertThatMembersStay(FOUR);
    }

    @Test
    void anOldFileRemovesNoNodeThatJoinedDuringTheVisit() {
        start(3);
        Long temporarySince = join(N5);
        join(N4);
        story.restartWith(FOUR, file(FOUR));
        story.waitFor(seconds(6));
        leave(N5, temporarySince);

        story.restartWith(FIRST, file(FIRST));

        assertThatMembersStay(FOUR);
    }

    @Test
    void anOldFileBringsNoNodeBackThatLeftBeforeTheVisit() {
        start(4);
        story.changeRing(N1, leaving(N4));
        awaitLeave(N4);
        story.restartWith(FIRST, file(FIRST));
        story.waitFor(seconds(6));
        visit(N5);

        story.restartWith(FIRST, file(FOUR));
        SimNodeTools.startAfterLeave(story.machine(N4));

        assertThatMembersStay(FIRST);
    }

    @Test
    void aFileThatListsTheVisitorDoesNotBringItBack() {
        start(3);
        Long temporarySince = join(N4);
        story.restartWith(FOUR, file(FOUR));
        story.waitFor(seconds(6));

        leave(N4, temporarySince);
        SimNodeTools.startAfterLeave(story.machine(N4));

        assertThatMembersStay(FIRST);
    }

    @Test
    void aRemovalWhileTheVisitorLeavesStillEndsTheRuleOfFiles() {
        start(4);
        beginToLeave(N5, join(N5));
        story.kill(N4);
        story.waitFor(seconds(6));

        story.changeRing(N1, removingDead(N4));

        awaitAllKeysOn(FIRST);
        assertThat(ring().membersFromFile()).isFalse();
    }
}
