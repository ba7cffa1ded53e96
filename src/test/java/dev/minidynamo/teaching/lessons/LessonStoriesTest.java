package dev.minidynamo.teaching.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.SimulationRecordingFactory;
import dev.minidynamo.teaching.recording.RecordedLog;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.Recording;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The lessons show what they are meant to show. {@link LessonFactsTest} checks their texts. */
@Execution(ExecutionMode.CONCURRENT)
class LessonStoriesTest {

    static Recording run(String query) {
        Map<String, List<String>> parameters = new HashMap<>();
        for (String parameter : query.split("&")) {
            String[] nameAndValue = parameter.split("=", -1);
            parameters.put(nameAndValue[0], List.of(nameAndValue[1]));
        }
        return SimulationRecordingFactory.recording(parameters);
    }

    private static Recording.Step step(Recording run, String words) {
        List<Recording.Step> steps =
                run.steps().stream().filter(step -> plain(step).contains(words)).toList();
        assertThat(steps).as("the steps that say: " + words).hasSize(1);
        return steps.getFirst();
    }

    private static String plain(Recording.Step step) {
        return step.text().replace('\u00a0', ' ');
    }

    /** Returns the answers that the clients get, in their order. */
    private static String answers(Recording run) {
        return run.told().requests().stream()
                .map(request -> run.messages().get(request.answer()).label())
                .collect(Collectors.joining(" "));
    }

    /** Returns the copies and hints of the lesson's key on all nodes at the end of a step. */
    private static String copies(Recording run, Recording.Step step) {
        List<String> copies = new ArrayList<>();
        List<Integer> states = run.events().get(step.to()).states();
        for (int node = 0; node < states.size(); node++) {
            RecordedNodeState state = run.states().get(states.get(node));
            String name = run.nodes().get(node);
            if (state.copyOf(0) != RecordedNodeState.NOTHING) {
                copies.add(name + "=" + run.versions().get(state.copyOf(0)).value());
            }
            state.hints().forEach(hint -> copies.add(name + ">" + run.nodes().get(hint.target())));
        }
        return String.join(" ", copies);
    }

    /** Returns the percentage of the drawn ring that has the colour of each node. */
    private static Map<String, Long> drawnShares(Recording run) {
        List<Recording.Arc> arcs = run.rings().getLast().arcs();
        Map<String, Double> degrees = new HashMap<>();
        double start = arcs.getLast().end() - 360;
        for (Recording.Arc arc : arcs) {
            degrees.merge(run.nodes().get(arc.node()), arc.end() - start, Double::sum);
            start = arc.end();
        }
        Map<String, Long> shares = new HashMap<>();
        degrees.forEach((node, sum) -> shares.put(node, Math.round(sum / 3.6)));
        return shares;
    }

    @Test
    void theNodeThatIsCutOffRefusesOrAnswersWithItsOldCopyAndLaterGetsTheWrite() {
        Recording run = run("lesson=why");

        assertThat(answers(run)).isEqualTo("done soup done no soup fish");
        assertThat(copies(run, step(run, "CAP theorem"))).isEqualTo("n1=fish n2=fish n3=soup");
        assertThat(copies(run, step(run, "The split ends"))).isEqualTo("n1=fish n2=fish n3=fish");
        assertThat(run.steps()).allMatch(step -> step.marks() == Recording.Step.NO_RING);
        assertThat(run.states()).allMatch(state -> state.hints().isEmpty());
        assertThat(LessonCatalog.ALL.getFirst().name()).isEqualTo("why");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 16})
    void theSharesOfTheRingAreThoseOfTheDrawnArcs(int vnodes) {
        Recording run = run("lesson=keys&vnodes=" + vnodes);
        List<Map.Entry<String, Long>> shares =
                drawnShares(run).entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();

        assertThat(plain(step(run, "The arcs of")))
                .startsWith(
                        "The arcs of %s cover %d %% of the ring, and those of %s only %d %%."
                                .formatted(
                                        shares.getLast().getKey(),
                                        shares.getLast().getValue(),
                                        shares.getFirst().getKey(),
                                        shares.getFirst().getValue()));
        assertThat(shares.getLast().getValue() - shares.getFirst().getValue() < 10)
                .as("the shares are nearly even")
                .isEqualTo(vnodes == 16);
    }

    @Test
    void theWriteOfTheSloppyQuorumNeedsItsFallbacks() {
        Recording run = run("lesson=sloppy-quorum");

        assertThat(answers(run)).isEqualTo("done no done done");
        assertThat(copies(run, step(run, "strict mode"))).isEqualTo("n1=soup n3=soup n5=soup");
        assertThat(copies(run, step(run, "are back, and still have soup")))
                .isEqualTo("n1=soup n2>n5 n3=fish n4>n1 n5=soup");
        assertThat(copies(run, step(run, "hinted handoff"))).isEqualTo("n1=fish n3=fish n5=fish");
        assertThat(copies(run, step(run, "find the hints on their disks")))
                .isEqualTo("n1=fish n2>n5 n3=cake n4>n1 n5=fish");
        assertThat(copies(run, run.steps().getLast())).isEqualTo("n1=cake n3=cake n5=cake");
    }

    @Test
    void aReadThatOnlyTheReturnedOwnersAnswerIsOld() {
        Recording run = run("lesson=sloppy-quorum&do=3100ms:slow:n1:n3,3200ms:get:n1:lunch");

        assertThat(answers(run)).isEqualTo("done no done soup done");
    }

    @Test
    void theHintOfTheReadRepairExistsBeforeItIsLost() {
        Recording run = run("lesson=read-repair");

        assertThat(copies(run, step(run, "keeps the hint")))
                .isEqualTo("n1=fish n2=soup n3=fish n3>n2");
        assertThat(copies(run, step(run, "A hint can be lost")))
                .isEqualTo("n1=fish n2=soup n3=fish");
    }

    @Test
    void theMerkleLessonCountsTheHashesThatItShows() {
        Recording run = run("lesson=merkle-trees");

        assertThat(run.comparisons())
                .extracting(comparison -> comparison.mine().size())
                .containsExactly(1, 128, 128, 4, 1);
        assertThat(plain(run.steps().getLast()))
                .contains("compared 261 hashes for the lesson's 13 keys")
                .contains("a million keys takes only 261 hashes and one leaf of about 15 keys");
    }

    @Test
    @Tag("slow")
    void aJoinIsComparedWithHashModuloTheNumberOfNodes() {
        Recording run = run("lesson=join");

        assertThat(plain(step(run, "hash modulo"))).contains("for 80 % of all keys");
        assertThat(plain(step(run, "consistent hashing")))
                .contains("arcs of n5, for " + drawnShares(run).get("n5") + " % of all keys");
        assertThat(plain(step(run, "second or third owner")))
                .contains("fetches 17 % of the copies");
        assertThat(run.told().requests().getLast().rounds().getFirst().replies())
                .as("the read while n5 copies")
                .extracting(reply -> reply.node() + " " + reply.answer())
                .containsExactlyInAnyOrder("n3 newest", "n5 pending", "n1 newest");
    }

    @ParameterizedTest
    @CsvSource({
        "keys, done soup, n1=soup n3=soup",
        "quorums, done done fish, n1=fish n3=fish n5=fish",
        "sloppy-quorum, done perhaps fish, n1=fish n3=fish n5=fish",
        "read-repair, done done fish soup, n1=fish n2=fish n3=fish",
        "merkle-trees, done done fish, n1=fish n2=fish n3=fish",
        "delete, done done, n1=soup n2=soup n3=soup",
        "log, done done soup, n1=soup n2=soup n3=soup",
        "shopping-cart, done done bread, n1=bread n3=bread n5=bread",
        "vector-clocks, done D1 done D2 D2 done done D4, n1=D4 n2=D4 n3=D4",
        "clock, done done done fish, n1=fish n3=fish n5=fish",
        "join, done, n1=soup n2=soup n3=soup"
    })
    @Tag("slow")
    void aTrialShowsWhatHappensWithoutItsPart(String name, String answers, String copies) {
        Lesson.Trial trial =
                LessonCatalog.ALL.stream()
                        .filter(lesson -> lesson.name().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .trial();
        Recording run = run("lesson=" + name + "&without=" + trial.part() + "&trial=on");

        assertThat(answers(run)).isEqualTo(answers);
        assertThat(copies(run, run.steps().getLast())).isEqualTo(copies);
        assertThat(run.steps()).noneMatch(Recording.Step::trees);
    }

    @Test
    void annWritesOnlyItemsThatSheHasRead() {
        Recording run = run("lesson=shopping-cart&without=SIBLINGS");

        assertThat(answers(run)).startsWith("done done bread done");
        assertThat(run.messages()).noneMatch(message -> message.label().contains("milk,"));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "3, 40"})
    @Tag("slow")
    void theStepsAboutTheSlowNodeDescribeTheChosenQuorum(int r, int millis) {
        List<String> texts =
                run("lesson=slow-node&r=" + r).steps().stream()
                        .map(LessonStoriesTest::plain)
                        .toList();

        assertThat(texts.subList(1, 4)).allMatch(text -> text.contains("R = " + r));
        assertThat(List.of(texts.get(1), texts.get(4)))
                .allMatch(text -> text.matches(".* " + millis + "\\.\\d ms\\..*"));
    }

    @Test
    void theLogHasTheRecordsOfTheRunThroughACrashAndASnapshot() {
        Recording run = run("lesson=log");
        List<RecordedLog> logs =
                run.steps().subList(0, 8).stream()
                        .map(step ->
                                run.states().get(run.events().get(step.to()).states().get(2)).log())
                        .toList();

        assertThat(answers(run))
                .isEqualTo("done silence soup done done done done pizza no silence tea");
        assertThat(logs)
                .extracting(log -> log.records().size())
                .containsExactly(1, 1, 1, 1, 4, 4, 5, 5);
        assertThat(logs).extracting(RecordedLog::synced).containsExactly(0, 1, 1, 1, 4, 4, 5, 5);
        assertThat(logs)
                .extracting(log -> log.index().size())
                .containsExactly(0, 1, 0, 1, 1, 1, 0, 1);
        assertThat(logs.get(3).start().tornBytes())
                .as("what the store cuts off")
                .isPositive()
                .isEqualTo(logs.get(2).tornBytes());
        assertThat(logs.getLast().snapshot()).isEqualTo(new RecordedLog.Snapshot(4, 1));
        assertThat(logs.getLast().start()).isEqualTo(new RecordedLog.Start(4, 1, 0));
        assertThat(logs.getLast().index()).containsExactly(new RecordedLog.IndexedKey("lunch", 5));
    }

    @Test
    void aSettingWithoutASliderIsIgnored() {
        assertThat(run("lesson=why&n=1")).isEqualTo(run("lesson=why"));
    }

    @Test
    void withoutHeartbeatsNoNodeNoticesThePauseOrTheCutLink() {
        assertThat(beliefs(run("lesson=failure-detection"))).contains("suspect", "down");
        assertThat(beliefs(run("lesson=failure-detection&without=HEARTBEATS")))
                .contains("up")
                .doesNotContain("suspect", "down");
    }

    /** Returns the beliefs before a node is killed, after which its machine refuses connections. */
    private static List<String> beliefs(Recording run) {
        return run.events().stream()
                .takeWhile(event ->
                        event.texts().stream().noneMatch(text -> text.endsWith("is killed")))
                .flatMap(event -> event.states().stream())
                .map(run.states()::get)
                .flatMap(state -> state.beliefs().stream())
                .map(RecordedNodeState.PeerView::word)
                .toList();
    }
}
