package dev.minidynamo.teaching.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.RecordedNodeState.PeerView;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/** The steps of replays of simulated nodes, for everything that people do to a cluster. */
@Execution(ExecutionMode.CONCURRENT)
class ReplayTest {

    private static final String SOUP = "A client writes lunch = soup through n1.";
    private static final String PIZZA = "A client writes lunch = pizza through n1.";

    @Test
    void aWriteWhileANodeIsDownAndTheHintThatArrivesLater() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.kill(2);
        nodes.run(4_000).put(1, "lunch", "pizza").run(2_000);
        nodes.start(2);
        nodes.run(4_000).get(2, "lunch");
        // Which node is the first to notice that n2 is down depends on the times of their
        // heartbeats.
        assertThat(nodes.steps(null))
                .extracting(step -> step.replaceFirst("^n[13] gets", "a node gets"))
                .containsExactly(
                        SOUP,
                        "n2 is killed.",
                        "a node gets no answer from n2 and considers it down.",
                        PIZZA,
                        "n2 has not stored lunch = pizza, so n1 keeps it as a hint for n2.",
                        "n2 starts again.",
                        "n2 is up again.",
                        "n1 delivers its hint to n2, which now has lunch = pizza.",
                        "A client reads lunch through n2. n2 answers: lunch is pizza.");
    }

    @Test
    void eachAnswerHasTheRepliesThatItsCoordinatorHadAtThatMoment() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.kill(2);
        nodes.run(4_000).get(1, "lunch").run(1_000);

        var read =
                nodes.replay("lunch").recording().told().requests().getLast().rounds().getFirst();

        assertThat(nodes.replay("lunch").recording().told().requests().getLast().why())
                .isEqualTo("n1 and n3 have answered (R=2). n1 cannot reach n2.");
        assertThat(read.replies())
                .extracting(reply -> reply.node() + " " + reply.meaning() + " " + reply.counted())
                .containsExactlyInAnyOrder(
                        "n1 had soup true", "n2 was not asked false", "n3 had soup true");
    }

    @Test
    void aWriteNamesTheNodesThatHaveStoredIt() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "lunch", "soup").put(1, "cart/ann", "tea").run(1_000);
        nodes.kill(2);
        nodes.run(4_000).put(1, "lunch", "pizza").put(3, "cart/ann", "milk").run(2_000);
        nodes.start(2);
        assertThat(nodes.run(4_000).replay(null).recording().steps())
                .extracting(Recording.Step::text)
                .contains(
                        SOUP + " This is stored on n1, n2 and n3.",
                        PIZZA + " This is stored on n1 and n3.",
                        "A client writes cart/ann = milk through n3. This is stored on n1 and n3.");
    }

    @Test
    void aNodeThatGetsAWriteAsAHintSoonAfterwardsHasNotStoredItInTime() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.pause(3);
        nodes.run(4_000).put(1, "lunch", "pizza").resume(3);
        assertThat(nodes.run(3_000).replay("lunch").recording().steps())
                .extracting(Recording.Step::text)
                .contains(PIZZA + " This is stored on n1 and n2.");
    }

    @Test
    void aProcessThatIsKilledFromOutsideLosesItsNotesAndItsAgentNoticesItLate() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.run(900).put(2, "lunch", "soup");
        nodes.killFromOutside(2, CollectedReplayNotes.State.CRASHED, 200);
        nodes.run(100).put(1, "lunch", "pizza").run(3_000);
        nodes.start(2);
        nodes.run(4_000);
        assertThat(nodes.steps("lunch"))
                .containsSubsequence(
                        "n2 crashes.",
                        PIZZA,
                        "n2 has not stored lunch = pizza, so n1 keeps it as a hint for n2.",
                        "n2 is up again.",
                        "n1 delivers its hint to n2, which now has lunch = pizza.");
    }

    @Test
    void aSplitWithWritesOnBothSides() {
        NotedCluster nodes = NotedCluster.of(5);
        nodes.put(1, "cart/ann", "tea").run(1_000);
        nodes.split(2);
        nodes.run(4_000).put(1, "cart/ann", "milk").put(3, "cart/ann", "bread");
        nodes.put(1, "lunch", "soup").put(3, "lunch", "fish");
        nodes.unite();
        nodes.run(6_000).get(4, "cart/ann");
        assertThat(nodes.steps(null))
                .containsSubsequence(
                        "The network is split: n1 and n2 cannot reach n3, n4 and n5.",
                        "A client writes cart/ann = milk through n1.",
                        "A client writes cart/ann = bread through n3.",
                        "A client writes lunch = soup through n1.",
                        "A client writes lunch = fish through n3.",
                        "All links work again.")
                .anyMatch(step ->
                        step.matches(
                                ".* hint to n\\d: cart/ann = bread. Now n\\d has cart/ann = tea ."
                                        + " milk . bread."))
                .anyMatch(step -> step.matches("n\\d delivers its hint to n\\d, .*lunch = fish."))
                .last()
                .asString()
                .matches("A client reads cart/ann through n4. n4 answers: .*milk.*bread.*");
    }

    /**
     * If a heartbeat is sent right after the end of the split, the hint is delivered right after it
     * too. The replay must still show the end of the split first.
     */
    @Test
    @Tag("slow")
    void aSplitEndsBeforeAHintCrossesIt() {
        for (int millis = 4_000; millis < 4_500; millis += 20) {
            NotedCluster nodes = NotedCluster.of(3);
            // After this restart, the timers of n1 fire later than those of the others.
            nodes.kill(1);
            nodes.run(1_030);
            nodes.start(1);
            nodes.run(2_000);
            nodes.split(1);
            nodes.run(millis).put(2, "lunch", "fish");
            nodes.unite();
            nodes.run(2_000);
            assertThat(nodes.steps(null))
                    .as("a write after %d ms", millis)
                    .containsSubsequence(
                            "All links work again.",
                            "n2 delivers its hint to n1, which now has lunch = fish.");
        }
    }

    @Test
    @Tag("slow")
    void aSplitThatBeganLongBeforeTheFirstShownRequest() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.split(1);
        nodes.run(100_000).put(1, "lunch", "pizza").put(2, "lunch", "fish");
        nodes.unite();
        nodes.run(90_000);
        Recording recording = nodes.replay(null).recording();
        assertThat(recording.steps())
                .extracting(step -> NotedCluster.text(step).replaceFirst(" n1 answers: .*", ""))
                .containsExactly(
                        "This is the cluster before it happened. Press Next for each step.",
                        "The network is split: n1 cannot reach n2 and n3.",
                        PIZZA,
                        "A client writes lunch = fish through n2.",
                        "n1 has not stored lunch = fish, so n2 keeps it as a hint for n1.",
                        "All links work again.",
                        "n2 delivers its hint to n1, which now has lunch = fish.");
        RecordedNodeState cutOff = state(recording, recording.steps().get(2).from(), 1);
        assertThat(cutOff.cutOff()).containsExactly(1, 2);
        assertThat(cutOff.beliefs()).extracting(PeerView::word).containsExactly("", "down", "down");
    }

    @Test
    @Tag("slow")
    void aKillAndAPauseLongBeforeTheFirstShownRequest() {
        NotedCluster nodes = NotedCluster.of(5);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.kill(2);
        nodes.run(1_000);
        nodes.pause(3);
        nodes.run(200_000).put(1, "lunch", "pizza");
        Recording recording = nodes.replay("lunch").recording();
        assertThat(recording.steps())
                .extracting(NotedCluster::text)
                .containsSubsequence("n2 is killed.", "n3 is paused.", PIZZA);
        assertThat(state(recording, 0, 2).condition()).hasToString("up");
        assertThat(state(recording, recording.steps().get(1).to(), 2).condition())
                .hasToString("down");
    }

    @Test
    void aRestartedNodeForgetsTheFaultsOfItsLinks() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.split(1);
        nodes.run(4_000);
        nodes.kill(1);
        nodes.unite();
        nodes.run(1_000);
        nodes.start(1);
        nodes.run(4_000);
        Recording recording = nodes.replay(null).recording();
        assertThat(recording.steps())
                .extracting(NotedCluster::text)
                .contains("All links work again.");
        assertThat(state(recording, recording.events().size() - 1, 1).cutOff()).isEmpty();
    }

    /** Returns the state of a node, which is numbered from 1, after an event. */
    static RecordedNodeState state(Recording recording, int event, int node) {
        return recording.states().get(recording.events().get(event).states().get(node - 1));
    }

    @Test
    void aDeliveredHintIsNoLongerDrawn() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.kill(2);
        nodes.run(4_000).put(1, "lunch", "pizza").run(5_000);
        nodes.start(2);
        nodes.run(6_000);
        Recording recording = nodes.replay("lunch").recording();
        assertThat(recording.states()).anyMatch(state -> !state.hints().isEmpty());
        assertThat(state(recording, recording.events().size() - 1, 1).hints()).isEmpty();
    }

    @Test
    void aHintThatARestartedNodeHasDeliveredIsNoLongerDrawn() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.kill(2);
        nodes.run(4_000).put(1, "lunch", "pizza").run(1_000);
        nodes.kill(1);
        nodes.start(1);
        nodes.run(3_000);
        nodes.start(2);
        nodes.run(6_000);
        Recording recording = nodes.replay("lunch").recording();
        assertThat(recording.steps())
                .last()
                .satisfies(step -> assertThat(step.text()).startsWith("n1 delivers its hint to n2"))
                .satisfies(step -> assertThat(step.text()).doesNotContain("More will follow"));
        assertThat(state(recording, recording.events().size() - 1, 1).hints()).isEmpty();
    }

    @Test
    void aReplayThatEndsWhileANodeIsStartingSaysThatMoreWillFollow() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.kill(2);
        nodes.run(4_000).put(1, "lunch", "pizza").run(1_000);
        nodes.beginStart(2);
        assertThat(nodes.steps("lunch"))
                .last()
                .isEqualTo("n2 starts again. More will follow when n2 is up.");
    }

    @Test
    void aNodeThatDiedAtAnUnknownTimeIsAlreadyDownAtTheBeginning() {
        NodeId n1 = new NodeId("n1");
        Note asked = new Note.Asked(1, Key.utf8("lunch"), Note.Operation.WRITE, "pizza", false);
        CollectedReplayNotes.Notes notes =
                new CollectedReplayNotes.Notes(
                        n1, 1, List.of(new ReplayNotePage.Entry(1, 2_000_000, asked)), List.of());
        CollectedReplayNotes.Event seen =
                new CollectedReplayNotes.Event(
                        1_900_000, new NodeId("n2"), CollectedReplayNotes.State.KILLED);
        Replay replay =
                ReplayBuilder.of(
                        new CollectedReplayNotes(List.of(notes), List.of(seen)),
                        new ReplayBuilder.Choice(null, 0, 3_000_000, 0, 3_000_000),
                        Membership.of(NotedCluster.of(3).cluster.spec.config()));
        assertThat(replay.recording().steps())
                .extracting(NotedCluster::text)
                .containsExactly(
                        "This is the cluster before it happened. n2 is already down. Press Next for"
                                + " each step.",
                        PIZZA + " No answer has been noted.");
    }

    @Test
    void aReplayOpensAtTheFaultThatIsAskedForAndIgnoresALoadAfterItsEnd() {
        Note asked = new Note.Asked(1, Key.utf8("lunch"), Note.Operation.WRITE, "pizza", false);
        List<ReplayNotePage.Entry> entries =
                List.of(
                        new ReplayNotePage.Entry(1, 3_000_000, asked),
                        new ReplayNotePage.Entry(2, 6_000_000, new Note.Thinned(30)),
                        new ReplayNotePage.Entry(3, 8_000_000, new Note.Thinned(0)));
        List<CollectedReplayNotes.Event> events =
                List.of(
                        new CollectedReplayNotes.Event(
                                1_000_000, new NodeId("n2"), CollectedReplayNotes.State.UP),
                        new CollectedReplayNotes.Event(
                                1_000_000, new NodeId("n3"), CollectedReplayNotes.State.UP),
                        new CollectedReplayNotes.Event(
                                2_000_000, new NodeId("n2"), CollectedReplayNotes.State.PAUSED),
                        new CollectedReplayNotes.Event(
                                4_000_000, new NodeId("n3"), CollectedReplayNotes.State.PAUSED));
        CollectedReplayNotes.Notes notes =
                new CollectedReplayNotes.Notes(new NodeId("n1"), 1, entries, List.of());

        Replay replay =
                ReplayBuilder.of(
                        new CollectedReplayNotes(List.of(notes), events),
                        new ReplayBuilder.Choice(null, 0, 5_000_000, 0, 3_500_000),
                        Membership.of(NotedCluster.of(3).cluster.spec.config()));

        List<String> steps = replay.recording().steps().stream().map(NotedCluster::text).toList();
        assertThat(steps.get(replay.latestFaultStep())).isEqualTo("n2 is paused.");
        assertThat(steps).anyMatch(step -> step.startsWith(PIZZA));
    }

    @Test
    void theSentencesShowValuesOfFortyCharacters() {
        NotedCluster nodes = NotedCluster.of(3);
        String value = "tomorrow at ten in the restaurant nearby";
        nodes.put(1, "lunch", value).get(2, "lunch");
        Recording recording = nodes.replay("lunch").recording();
        assertThat(recording.steps())
                .extracting(NotedCluster::text)
                .contains(
                        "A client writes lunch = " + value + " through n1.",
                        "A client reads lunch through n2. n2 answers: lunch is " + value + ".");
        assertThat(recording.versions())
                .extracting(Recording.Version::value)
                .containsOnly("tomorrow at…");
    }

    @Test
    void aWriteInASplitNamesTheHintThatIsItsSecondCopy() {
        NotedCluster nodes = NotedCluster.of(5);
        nodes.split(2);
        assertThat(nodes.run(4_000).put(1, "cart/ann", "milk").replay(null).recording().steps())
                .extracting(Recording.Step::text)
                .contains(
                        "A client writes cart/ann = milk through n1. This is stored on n2, and as a"
                                + " hint on n1.");
    }

    @Test
    void theCutsOfAKilledNodeEndWithIt() {
        NotedCluster nodes = NotedCluster.of(3).put(1, "lunch", "soup");
        nodes.split(1);
        nodes.run(1_000).kill(2);
        nodes.run(1_000).unite();
        Recording recording = nodes.run(1_000).replay(null).recording();
        assertThat(recording.steps())
                .extracting(Recording.Step::text)
                .contains("All links work again.")
                .noneMatch(step -> step.contains("is cut"));
        assertThat(state(recording, recording.events().size() - 1, 2).cutOff()).isEmpty();
    }

    @Test
    void aNodeThatIsKilledLongAfterASplitRunsUntilThen() {
        NotedCluster nodes = NotedCluster.of(3).put(1, "lunch", "soup");
        nodes.disturb(1, 2, 0);
        nodes.run(10_000).disturb(1, 3, 700);
        nodes.run(5_000).kill(2);
        assertThat(String.join(" ", nodes.run(1_000).steps(null)))
                .containsSubsequence("is slow", "n2 is killed.");
    }

    @Test
    void aPausedNode() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.pause(3);
        nodes.run(1_000).put(1, "lunch", "pizza").run(4_000);
        nodes.resume(3);
        nodes.run(3_000);
        assertThat(nodes.steps(null))
                .containsSubsequence(
                        "n3 is paused.",
                        PIZZA,
                        "n3 has not stored lunch = pizza, so n1 keeps it as a hint for n3.",
                        "n3 is resumed.",
                        "n1 delivers its hint to n3, which now has lunch = pizza.");
    }

    @Test
    @Tag("slow")
    void aNodeThatJoinsAndOneThatLeaves() {
        NotedCluster nodes = new NotedCluster(5, 1, SimClusterSpec.Comparison.ALWAYS);
        nodes.put(1, "lunch", "soup").run(1_000);
        nodes.cluster.operator.toggleDesiredMember(nodes.node(5));
        nodes.run(6_000).get(5, "lunch");
        nodes.cluster.operator.toggleDesiredMember(nodes.node(1));
        nodes.run(9_000);
        assertThat(nodes.steps(null))
                .containsSubsequence(
                        "n5 joins the ring.",
                        "A client reads lunch through n5. n5 answers: lunch is soup.",
                        "n1 is leaving the ring, and hands over its copies.",
                        "n1 is no longer on the ring.")
                .anyMatch(step -> step.endsWith("gets lunch = soup. This is called anti-entropy."));
    }

    @Test
    @Tag("slow")
    void aNodeThatHasLeftIsAbsentAlthoughNobodyHasReportedItsEnd() {
        NotedCluster nodes = NotedCluster.of(4);
        nodes.tell(4, CollectedReplayNotes.State.UP);
        nodes.put(1, "lunch", "soup").cluster.operator.toggleDesiredMember(nodes.node(4));
        nodes.run(9_000).put(1, "lunch", "pizza");

        assertThat(lastConditions(nodes)).containsExactly("up", "up", "up", "absent");
    }

    private static List<String> lastConditions(NotedCluster nodes) {
        Recording recording = nodes.replay("lunch").recording();
        return recording.events().getLast().states().stream()
                .map(state -> recording.states().get(state).condition().toString())
                .toList();
    }

    @Test
    void theOrderIsRightAlthoughTheClockOfANodeIsWrong() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.node(3).clock.jump(-3_000);
        nodes.kill(3);
        nodes.start(3); // the notes of a process use the clock that it has at its start
        nodes.run(3_000).put(1, "lunch", "soup").run(500).put(3, "lunch", "pizza").run(500);
        nodes.put(2, "lunch", "fish");
        assertThat(nodes.steps("lunch"))
                .containsSubsequence(
                        SOUP,
                        "A client writes lunch = pizza through n3.",
                        "A client writes lunch = fish through n2.");
    }

    @Test
    void aReplayShowsTheLastFourKeysAndThoseOfTheTrafficOnlyIfThereAreNoOthers() {
        NotedCluster nodes = NotedCluster.of(3);
        nodes.put(1, "traffic/1", "a");
        assertThat(nodes.keys()).containsExactly("traffic/1");
        for (String key : new String[] {"a", "b", "c", "d", "e"}) {
            nodes.put(1, key, "x");
        }
        nodes.put(1, "traffic/2", "a");
        assertThat(nodes.keys()).containsExactly("e", "d", "c", "b");
        Replay replay = nodes.replay("a");
        assertThat(NotedCluster.text(replay.recording().steps().get(1)))
                .isEqualTo("A client writes a = x through n1.");
        assertThat(replay.requestAt(Long.MAX_VALUE)).isEqualTo(1);
    }

    @Test
    void withoutNotesThereIsOneStepThatSaysSo() {
        assertThat(NotedCluster.of(3).replay("lunch").recording().steps())
                .singleElement()
                .satisfies(step -> assertThat(step.text()).contains("noted nothing"));
    }
}
