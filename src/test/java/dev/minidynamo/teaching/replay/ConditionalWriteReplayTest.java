package dev.minidynamo.teaching.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.node.ReplayNotesJson;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

@Execution(ExecutionMode.CONCURRENT)
class ConditionalWriteReplayTest {

    private static final Key SEAT = Key.utf8("seat");

    private final NotedCluster nodes = NotedCluster.of(3).run(2_000);

    private void send(int node, String name, WriteCondition condition) {
        ValueToWrite value =
                name == null
                        ? null
                        : new ValueToWrite(name.getBytes(StandardCharsets.UTF_8), "text/plain", 0);
        nodes.node(node)
                .node()
                .extensions()
                .conditions()
                .writeIf(
                        new ConditionalWrite(SEAT, value, condition),
                        OperationOptions.of(2, QuorumMode.STRICT, 2_000),
                        _ -> {});
    }

    private void book(int node, String name) {
        send(node, name, WriteCondition.ABSENT);
        nodes.run(400);
    }

    private void runUntilN2HasTheProposal() {
        while (nodes.node(2).node().store().entry(HiddenKey.PROPOSAL.of(SEAT)) == null) {
            assertThat(nodes.cluster.loop.runNextUntil(10_000_000_000L)).isTrue();
        }
    }

    @Test
    void ballotProposalAndValueHaveTheirOwnNamesAlthoughTheyShareAVersion() {
        book(1, "Ann");
        book(2, "Bob");
        send(3, null, WriteCondition.PRESENT);

        Recording recording = nodes.run(400).replay(null).recording();

        assertThat(nodes.steps(null))
                .containsExactly(
                        "A client writes seat = Ann through n1, with a condition.",
                        "A client writes seat = Bob through n2, with a condition. n2 answers: the"
                                + " condition is false (412), so this write is refused.",
                        "A client deletes seat through n3, with a condition.");
        assertThat(recording.versions())
                .extracting(Recording.Version::value)
                .containsExactly(
                        "ballot by n1",
                        "proposal: Ann",
                        "Ann",
                        "cleared proposal",
                        "ballot by n3",
                        "proposal to delete",
                        "deleted",
                        "cleared proposal");
        assertThat(recording.messages())
                .extracting(Recording.Message::text)
                .contains(
                        "store the proposal: Ann (for seat)",
                        "store the cleared proposal (for seat)")
                .noneMatch(text -> text.contains("bytes") || text.contains("(empty)"));
    }

    @Test
    void onlyTheSecondOfTwoWritersIsSaidToWait() {
        book(1, "free");
        send(1, "Ann", WriteCondition.PRESENT);
        send(1, "Bob", WriteCondition.PRESENT);

        assertThat(nodes.run(400).steps(null))
                .filteredOn(step -> step.contains("waits for another writer"))
                .singleElement()
                .asString()
                .contains("Bob");
    }

    @Test
    void aClientsKeyWithTheNameOfABallotStaysAnotherKey() {
        book(1, "Ann");

        assertThat(nodes.put(1, "ballot of seat", "mine").replay(null).recording().keys())
                .extracting(key -> key.name() + " " + key.clientKey())
                .containsExactly(
                        "ballot of seat -1", "seat -1", "ballot of seat 1", "proposal of seat 1");
    }

    @Test
    void onlyTheHintForTheValueIsToldAsAMissedWrite() {
        nodes.kill(3);
        nodes.run(4_000);
        book(1, "Ann");
        nodes.start(3);

        assertThat(nodes.run(4_000).steps(null))
                .filteredOn(step -> step.contains("hint"))
                .containsExactly(
                        "n3 has not stored seat = Ann, so n1 keeps it as a hint for n3.",
                        "n1 delivers its hint to n3, which now has seat = Ann.");
        assertThat(nodes.replay(null).recording().events())
                .flatExtracting(Recording.Event::texts)
                .contains("n1 keeps a hint for n3 with a ballot");
    }

    @Test
    void aNodeWithOnlyTheBallotAndProposalHasNotStoredTheWrite() {
        send(1, "Ann", WriteCondition.ABSENT);
        runUntilN2HasTheProposal();
        nodes.kill(2);

        assertThat(nodes.run(4_000).replay(null).recording().steps().get(1).text())
                .endsWith("This is stored on n1 and n3.");
    }

    @Test
    void aStepExplainsWhyAnAbandonedWriteAppearsLater() {
        send(1, "Ann", WriteCondition.ABSENT);
        runUntilN2HasTheProposal();
        nodes.kill(1);

        assertThat(nodes.run(15_000).steps(null))
                .anyMatch(step -> step.endsWith("with a condition. No answer has been noted."))
                .anyMatch(step -> step.endsWith("proposes seat = Ann again with a new ballot."));
    }

    @Test
    void aRefusalFollowsTheWriteThatHasOvertakenIt() {
        slowDownN2();
        send(2, "Bob", WriteCondition.ABSENT);
        nodes.run(1);
        book(1, "Ann");

        assertThat(nodes.run(2_000).steps(null))
                .filteredOn(step -> step.startsWith("A client"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("seat = Ann"),
                        second -> assertThat(second).contains("seat = Bob", "(412)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"seat", "cart/1"})
    void aReadFollowsTheWriteWhoseValueItReturns(String key) {
        slowDownN2();
        nodes.node(2)
                .node()
                .coordinator()
                .get(Key.utf8(key), OperationOptions.of(2, QuorumMode.SLOPPY, 2_000), _ -> {});
        nodes.run(1).put(1, key, "Ann");

        assertThat(nodes.steps(null))
                .filteredOn(step -> step.startsWith("A client"))
                .satisfiesExactly(
                        first -> assertThat(first).contains(key + " = Ann"),
                        second -> assertThat(second).contains("answers: " + key + " is Ann"));
    }

    @Test
    void aRefusalFollowsTheAbandonedWriteThatItsNodeFinishes() {
        send(1, "Ann", WriteCondition.ABSENT);
        runUntilN2HasTheProposal();
        nodes.kill(1);
        nodes.run(1_000);
        book(2, "Bob");

        assertThat(String.join(" ", nodes.run(2_000).steps(null)))
                .containsSubsequence("proposes seat = Ann again", "(412)");
    }

    private void slowDownN2() {
        nodes.cluster.network.links().slow(1, 0, 60);
        nodes.cluster.network.links().slow(1, 2, 60);
    }

    @Test
    void foldedFalseConditionsAreNoFailures() {
        for (int i = 0; i < 15; i++) {
            book(1, "guest " + i);
        }

        assertThat(nodes.steps(null).getLast())
                .isEqualTo(
                        "Clients write seat 13 times. A write is refused 13 times, because its"
                                + " condition is false (412).");
    }

    @Test
    void notesKeepOnlyTheBeginningOfAProposedValue() {
        book(1, "x".repeat(10_000));

        assertThat(nodes.replay(null).recording().versions())
                .extracting(Recording.Version::value)
                .contains("proposal: xxxxxxxxxxx…");
        assertThat(nodes.archive.collected().processes())
                .flatExtracting(CollectedReplayNotes.Notes::entries)
                .allSatisfy(entry ->
                        assertThat(ReplayNotesJson.write(new ReplayNotePage(1, 1, List.of(entry))))
                                .hasSizeLessThan(2_000));
    }

    @Test
    void theKeyOfAScenarioHasTheNameThatTheOtherPagesShow() {
        nodes.put(1, "scenario:mydviyz1:seat-1", "Ann").put(1, "scenario:mydviyz2:seat-1", "Bob");

        Recording recording = nodes.replay(null).recording();

        assertThat(recording.keys()).extracting(Recording.Place::name).containsExactly("seat-1");
        assertThat(nodes.steps(null)).singleElement().asString().contains("writes seat-1 = Bob");
        assertThat(recording.toString()).doesNotContain("scenario:");
    }
}
