package dev.minidynamo.teaching.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.lessons.PlayedStep.Kind;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.HeldValue;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The facts behind each text hold in the recording: in every lesson and trial, with every value of
 * the sliders, and after every kind of change.
 */
@Execution(ExecutionMode.CONCURRENT)
class LessonFactsTest {

    /** One change of each kind. A and B stand for two nodes, and K for the lesson's key. */
    private static final List<String> ACTIONS =
            List.of(
                    "kill:A",
                    "kill:A,start:A",
                    "pause:A",
                    "pause:A,resume:A",
                    "wipe:A",
                    "ahead:A",
                    "behind:A",
                    "ahead:A,correct:A",
                    "leave:A",
                    "join",
                    "cut:A:B",
                    "slow:A:B",
                    "cut:A:B,mend:A:B",
                    "lose:A:B:1",
                    "get:A:K,delete:A:K",
                    "put:A:K:rice",
                    "put:A:K:rice:strict",
                    "get:A:K",
                    "delete:A:K",
                    "key:dinner,put:A:dinner:rice");

    private static final List<String> DISHES =
            List.of("soup", "fish", "cake", "pie", "pizza", "milk", "bread", "rice", "tea");

    /** The longest text that leaves the page room for everything else. */
    private static final int MAX_WRITTEN_LENGTH = 170;

    private record Variant(Lesson lesson, Map<String, Integer> sliders, boolean trial) {

        Set<OptionalStoreFeature> disabled(OptionalStoreFeature... more) {
            Set<OptionalStoreFeature> disabled = EnumSet.noneOf(OptionalStoreFeature.class);
            disabled.addAll(List.of(more));
            if (trial) {
                disabled.add(lesson.trial().part());
            }
            return disabled;
        }

        LessonRun run(String actions, Set<OptionalStoreFeature> disabled) {
            LessonRunOverrides overrides =
                    new LessonRunOverrides(VisitorAction.all(List.of(actions)), disabled);
            return LessonRun.of(lesson, sliders, overrides, trial);
        }

        @Override
        public String toString() {
            return "lesson="
                    + lesson.name()
                    + (trial ? "&trial=on" : "")
                    + (sliders.isEmpty() ? "" : " " + sliders);
        }
    }

    static Stream<Variant> lessonsAndTrials() {
        return Stream.concat(
                LessonCatalog.ALL.stream().map(lesson -> new Variant(lesson, Map.of(), false)),
                LessonCatalog.ALL.stream()
                        .filter(lesson -> lesson.trial() != null)
                        .map(lesson -> new Variant(lesson, Map.of(), true)));
    }

    static Stream<Variant> sliderValues() {
        return LessonCatalog.ALL.stream()
                .filter(lesson -> !lesson.knobs().isEmpty())
                .flatMap(lesson ->
                        settings(lesson).stream()
                                .map(lesson::slidersIn)
                                .distinct()
                                .map(sliders -> new Variant(lesson, sliders, false)));
    }

    private static List<Map<String, Integer>> settings(Lesson lesson) {
        List<Map<String, Integer>> all = new ArrayList<>();
        int[] ns =
                lesson.knobs().contains("n")
                        ? IntStream.rangeClosed(1, lesson.setup().nodes()).toArray()
                        : new int[] {lesson.setup().n()};
        for (int n : ns) {
            for (int r = 1; r <= n; r++) {
                for (int w = 1; w <= n; w++) {
                    for (int vnodes = 1; vnodes <= 16; vnodes++) {
                        all.add(Map.of("n", n, "r", r, "w", w, "vnodes", vnodes));
                    }
                }
            }
        }
        return all;
    }

    @Test
    void theLessonAboutTheLogKeepsAllItsTexts() {
        everyStepHasItsWrittenTextWhoseFactsHold(new Variant(LogLesson.LESSON, Map.of(), false));
    }

    @ParameterizedTest
    @MethodSource({"lessonsAndTrials", "sliderValues"})
    @Tag("slow")
    void everyStepHasItsWrittenTextWhoseFactsHold(Variant variant) {
        LessonRunOverrides usual = new LessonRunOverrides(List.of(), variant.disabled());
        Lesson lesson = variant.lesson;
        List<PlayedStep> written =
                LessonScript.play(
                                variant.trial ? lesson.trial().script() : lesson.script(),
                                lesson.setup().with(variant.sliders),
                                usual,
                                List.of(),
                                null)
                        .steps();
        LessonRun run = variant.run("", variant.disabled());

        assertThatClaimsHold(written, run.recording(), variant.disabled(), variant.toString());
        assertThat(run.steps())
                .usingRecursiveComparison()
                .ignoringFields("step.differences")
                .isEqualTo(written);
        boolean moved = !lesson.setup().with(variant.sliders).equals(lesson.setup());
        for (Recording.Step step : run.recording().steps()) {
            assertThat(step.differences().isEmpty()).isNotEqualTo(moved);
            assertThatTableShowsTheRecording(step, run.recording(), variant.toString());
        }
        assertThat(written).anyMatch(played -> !played.step().question().isEmpty());
        for (PlayedStep played : written) {
            Recording.Step step = played.step();
            assertThat(step.text() + step.question()).doesNotContain("{");
            assertThat(step.text()).hasSizeLessThan(MAX_WRITTEN_LENGTH);
            assertThat(step.question().isEmpty() || step.choices().contains(step.solution()))
                    .isTrue();
            assertThatEachDishHasAFact(played);
        }
    }

    /** Finds a text that names a value, but states no fact about it. */
    private static void assertThatEachDishHasAFact(PlayedStep played) {
        List<String> known =
                played.claims().stream()
                        .flatMap(claim -> valuesOf(claim.fact()))
                        .flatMap(value -> value.values().stream())
                        .toList();
        assertThat(Stream.of(played.step().text().split("\\W+")).filter(DISHES::contains))
                .as(played.step().text())
                .isSubsetOf(known);
    }

    private static Stream<HeldValue> valuesOf(Fact claimed) {
        return switch (claimed) {
            case Fact.Copy fact -> Stream.of(fact.value());
            case Fact.Hint fact -> Stream.of(fact.value());
            case Fact.Answer fact -> Stream.of(fact.value());
            case Fact.LogEnd fact -> Stream.of(fact.value());
            case Fact.Later fact -> Stream.of(fact.value(), fact.other());
            default -> Stream.empty();
        };
    }

    @ParameterizedTest
    @MethodSource("lessonsAndTrials")
    @Tag("slow")
    void afterEachKindOfChangeTheFactsOfEveryStepHold(Variant variant) {
        // A trial runs the same code as its lesson, so a third of the changes is enough for it.
        change(variant, new Random(variant.toString().hashCode()), variant.trial ? 3 : 1);
    }

    @ParameterizedTest
    @MethodSource("lessonsAndTrials")
    @Tag("thorough")
    void theFactsHoldAfterChangesAtOtherNodesAndMoments(Variant variant) {
        for (int seed = 0; seed < 5; seed++) {
            change(variant, new Random(variant.toString().hashCode() + 1L + seed), 1);
        }
    }

    private static void change(Variant variant, Random random, int oneIn) {
        Recording usual = variant.run("", variant.disabled()).recording();
        for (String kind : ACTIONS) {
            if (random.nextInt(oneIn) == 0) {
                check(variant, place(kind, usual, random), variant.disabled());
            }
        }
        for (OptionalStoreFeature feature : OptionalStoreFeature.values()) {
            if (random.nextInt(oneIn) == 0) {
                check(variant, "", variant.disabled(feature));
            }
        }
    }

    /**
     * Chooses nodes and moments for some actions. Most are at the end of a step, as on the page.
     */
    private static String place(String kind, Recording usual, Random random) {
        int nodes = usual.rings().getFirst().orders().getFirst().size();
        int one = random.nextInt(nodes);
        int other = (one + 1 + random.nextInt(nodes - 1)) % nodes;
        List<String> actions = new ArrayList<>();
        int event = 0;
        for (String action : kind.split(",", -1)) {
            int chosen =
                    random.nextInt(3) == 0
                            ? random.nextInt(usual.events().size())
                            : usual.steps().get(random.nextInt(usual.steps().size())).to();
            event = Math.max(event, chosen);
            String words =
                    action.replace("A", usual.nodes().get(one))
                            .replace("B", usual.nodes().get(other))
                            .replace("K", usual.keys().getFirst().name());
            actions.add(usual.events().get(event).micros() / 1_000.0 + "ms:" + words);
        }
        return String.join(",", actions);
    }

    private static void check(Variant variant, String actions, Set<OptionalStoreFeature> disabled) {
        String address = variant + "&do=" + actions + "&without=" + disabled;
        LessonRun run = variant.run(actions, disabled);
        Recording recording = run.recording();

        assertThatClaimsHold(run.steps(), recording, disabled, address);
        assertThatReasonsFitTheAnswers(recording, address);
        int from = 0;
        for (PlayedStep played : run.steps()) {
            Recording.Step step = played.step();
            assertThat(step.from()).as(address).isEqualTo(from).isLessThan(step.to());
            from = step.to();
            assertThat(step.text())
                    .as(address)
                    .isNotEmpty()
                    .doesNotContain("{", "null")
                    .hasSizeLessThan(400);
            if (played.kind() == Kind.REPLACED || played.kind() == Kind.VISITOR) {
                assertThat(step.differences().isEmpty())
                        .as("%s: %s", address, step)
                        .isEqualTo(step.text().contains("ends as it does"));
            }
            assertThatTableShowsTheRecording(step, recording, address);
            if (step.trees()) {
                assertThat(recording.comparisons())
                        .as(address)
                        .anyMatch(comparison -> comparison.event() <= step.to());
            }
        }
        assertThat(from).as(address).isEqualTo(recording.events().size() - 1);
    }

    /** Compares the rows about nodes, copies and answers with what the page draws. */
    private static void assertThatTableShowsTheRecording(
            Recording.Step step, Recording recording, String address) {
        for (Recording.Difference row : step.differences()) {
            String subject = row.subject();
            if (row.request() != Recording.NEVER) {
                int answer = recording.told().requests().get(row.request()).answer();
                Recording.Message message = recording.messages().get(answer);
                String word =
                        Map.of("no", "rejected", "silence", "no answer")
                                .getOrDefault(message.label(), message.label());
                assertThat(row.changed())
                        .as(address)
                        .startsWith(word)
                        .contains("(" + recording.nodes().get(message.from()));
                assertThat(message.sent()).as(address).isBetween(step.from(), step.to());
            } else if (subject.matches("(Copy on )?n\\d")) {
                int node = recording.nodes().indexOf(subject.replace("Copy on ", ""));
                RecordedNodeState state =
                        recording
                                .states()
                                .get(recording.events().get(step.to()).states().get(node));
                int copy = state.copyOf(0);
                String value = copy < 0 ? "nothing" : recording.versions().get(copy).value();
                assertThat(row.changed())
                        .as("%s: %s", address, subject)
                        .isEqualTo(
                                subject.startsWith("Copy") ? value : state.condition().toString())
                        .isNotEqualTo(row.usual());
            }
        }
    }

    /** A success has its quorum in each round, and a read returns what a replica has had. */
    private static void assertThatReasonsFitTheAnswers(Recording recording, String address) {
        for (ClientObservations.Request request : recording.told().requests()) {
            if (request.answer() == Recording.NEVER) {
                continue;
            }
            Recording.Message answer = recording.messages().get(request.answer());
            if (!answer.kind().equals(MessageLabel.YES)) {
                continue;
            }
            assertThat(request.rounds()).as(address).isNotEmpty();
            // The sentence is about the round that has answered a read, or that has stored a write.
            ClientObservations.Round deciding =
                    answer.label().equals("done")
                            ? request.rounds().getLast()
                            : request.rounds().getFirst();
            assertThat(deciding.replies())
                    .as("%s: %s", address, request)
                    .filteredOn(ClientObservations.Reply::counted)
                    .hasSizeGreaterThanOrEqualTo(
                            Integer.parseInt(request.why().replaceFirst(".*?(\\d+)\\).*", "$1")))
                    .allSatisfy(reply ->
                            assertThat(request.why().split("\\(")[0])
                                    .contains(reply.node().split(" ")[0]));
            if (!List.of("done", "nothing").contains(answer.label())) {
                assertThat(
                                request.rounds().getFirst().replies().stream()
                                        .map(ClientObservations.Reply::meaning)
                                        .toList()
                                        .toString())
                        .as(address)
                        .contains(answer.label().split(" \\+ "));
            }
        }
    }

    private static void assertThatClaimsHold(
            List<PlayedStep> steps,
            Recording recording,
            Set<OptionalStoreFeature> disabled,
            String address) {
        for (PlayedStep played : steps) {
            assertThat(Stream.concat(played.claims().stream(), played.premises().stream()))
                    .filteredOn(claim ->
                            !new ClaimChecker(recording, disabled, claim.from(), claim.to())
                                    .holds(claim.fact()))
                    .as(
                            "false claims of %s: %s %s",
                            address, played.step().text(), played.step().differences())
                    .isEmpty();
        }
    }
}
