package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the script of a lesson and records it as steps. Each step has a text, and shows the events
 * that happen during the step.
 *
 * <p>With {@link LessonRunOverrides}, the events can differ from those that the texts describe. So
 * the lesson is also run without the overrides. If an event of that unchanged run is missing in a
 * step of the changed run, the text of the step is replaced by a description of the difference.
 */
public final class LessonScript extends LessonCluster {

    public static final String KEY = "lunch";

    /**
     * How much longer a step may take than in the unchanged lesson. The limit is needed because,
     * after a visitor's change, the event for which the step waits may never happen.
     */
    private static final long TIMEOUT_MILLIS = 1_500;

    /**
     * The maximum number of sentences in a generated text. It keeps such a text about as short as
     * the other texts of a lesson.
     */
    private static final int MAX_SENTENCES = 3;

    private static final String OWN =
            "Click a node, a link between two nodes, or the ring, and choose what happens.";

    private static final String OVER = "The lesson is over, and the nodes continue on their own. ";

    /** The verbs in the sentences of {@link SimClusterRecorder#facts}, and their negations. */
    private static final Map<String, String> NEGATED =
            Map.of(
                    " is ", " is not ",
                    " has ", " does not have ",
                    " holds ", " does not hold ",
                    " keeps ", " does not keep ",
                    " thinks ", " does not think ");

    private final @Nullable LessonScript baseline;
    private final List<Recording.Step> steps = new ArrayList<>();

    /** The visible state after each step, in sentences. */
    private final List<Set<String>> factsOfSteps = new ArrayList<>();

    /** For each step, the number of answers that the client has got by its end. */
    private final List<Integer> answerCounts = new ArrayList<>();

    /** The current step, whose text still contains placeholders. */
    private Recording.@Nullable Step open;

    /** What the steps mark on the ring, unless a step says otherwise. */
    private int usualMarks;

    private String question = "";
    private List<String> choices = List.of();
    private String solution = "";
    private String race = "";

    private LessonScript(
            Lesson lesson,
            LessonSetup setup,
            LessonRunOverrides overrides,
            @Nullable LessonScript baseline) {
        super(setup, overrides);
        this.baseline = baseline;
        usualMarks =
                setup.topics().contains(LessonMessageTopic.DATA) ? Recording.Step.ALL_MARKS : 0;
        lesson.script().accept(this);
        end();
        if (lesson.equals(LessonCatalog.OWN)) {
            goOn(overrides, () -> OWN);
        } else if (baseline != null) {
            Lesson.Trial trial = lesson.trial();
            if (trial != null
                    && overrides.equals(trial.overrides())
                    && setup.equals(lesson.setup())) {
                goOn(overrides, trial::conclusion);
            } else {
                goOn(overrides, () -> OVER + inTheEnd(baseline.factsOfSteps.getLast()));
            }
            for (int step = 0; step < factsOfSteps.size(); step++) {
                steps.set(step, compared(step, baseline));
            }
        }
    }

    public static Recording record(Lesson lesson, LessonSetup setup, LessonRunOverrides overrides) {
        boolean asUsual = overrides.isEmpty() || lesson.equals(LessonCatalog.OWN);
        LessonScript baseline =
                asUsual ? null : new LessonScript(lesson, setup, LessonRunOverrides.NOTHING, null);
        LessonScript script = new LessonScript(lesson, setup, overrides, baseline);
        return script.recorder.recording(script.steps);
    }

    /**
     * Records a run that a visitor continues after the end of the script. The recording has one
     * step, and one more for each act.
     */
    public static Recording recordOpenEnded(
            Lesson lesson, LessonRunOverrides overrides, String text) {
        LessonScript script = new LessonScript(lesson, lesson.setup(), overrides, null);
        SimClusterRecorder recorder = script.recorder;
        List<Integer> ends = new ArrayList<>(List.of(recorder.lastEvent()));
        if (!overrides.actions().isEmpty()) {
            script.runToEnd(overrides.endMillis());
            ends.clear();
            overrides
                    .actions()
                    .forEach(visitorAction ->
                            ends.add(recorder.eventBefore(visitorAction.micros())));
            ends.add(recorder.lastEvent());
        }
        int from = 0;
        for (int end : ends) {
            script.steps.add(new Recording.Step(text, from, Math.max(from, end)));
            from = Math.max(from, end);
        }
        return recorder.recording(script.steps);
    }

    // ---- methods for scripts

    /** Begins a step with this text, in which {@link #fillPlaceholders} replaces placeholders. */
    void step(String words) {
        begin(words, usualMarks, false);
    }

    /**
     * Begins a step, and sets how many of the key's owners are marked on the ring; see {@code
     * marks} in {@link Recording.Step}.
     */
    void marks(int marks, String words) {
        begin(words, marks, false);
    }

    /** Leaves the ring out of the picture of all following steps. */
    void hideRing() {
        usualMarks = Recording.Step.NO_RING;
    }

    void trees(String words) {
        begin(words, usualMarks, true);
    }

    /** Adds a question to the current step. The page asks it before it shows the step. */
    void askVisitor(String what, String... answers) {
        question = fillPlaceholders(what);
        choices = Stream.of(answers).map(this::fillPlaceholders).toList();
    }

    /**
     * Names the right choice for the current step's question. Placeholders are filled at the end of
     * the step.
     */
    void solution(String choice) {
        solution = choice;
    }

    /**
     * Begins a race between clients with the current step. The race lasts until the next race
     * begins.
     */
    void race(String title) {
        race = title;
    }

    private void begin(String words, int marks, boolean trees) {
        end();
        maxWaitMillis = baseline == null ? null : baseline.millisOf(steps.size()) + TIMEOUT_MILLIS;
        int from = beginEvent();
        open = new Recording.Step(words, from, from, marks, trees);
    }

    private int beginEvent() {
        int from = recorder.lastEvent();
        runUntil(cluster.loop.nowNanos() + 1_000); // so that the step begins with a new event
        return from;
    }

    private void end() {
        if (open != null) {
            int to = recorder.lastEvent();
            steps.add(
                    new Recording.Step(
                            fillPlaceholders(open.text()),
                            open.from(),
                            to,
                            open.marks(),
                            open.trees(),
                            question,
                            choices,
                            fillPlaceholders(solution),
                            race,
                            ""));
            factsOfSteps.add(facts());
            answerCounts.add(answers().size());
            askVisitor("");
            solution("");
        }
    }

    /**
     * Replaces the placeholders in a text. {1} is the first node in the key's preference list,
     * {last} the last owner, and {owners} all owners. {n}, {r}, {w} and {r+w} are numbers. {answer}
     * is the last answer to a client, and {peer} the node whose tree was compared last.
     */
    private String fillPlaceholders(String words) {
        SimClusterSpec spec = cluster.spec;
        String filled =
                words.replace("{owners}", owners())
                        .replace("{last}", name(spec.n()))
                        .replace("{n}", Integer.toString(spec.n()))
                        .replace("{r}", Integer.toString(spec.r()))
                        .replace("{w}", Integer.toString(spec.w()))
                        .replace("{r+w}", Integer.toString(spec.r() + spec.w()))
                        .replace("{answer}", answer());
        for (int place = 1; place <= order.size(); place++) {
            filled = filled.replace("{" + place + "}", name(place));
        }
        List<Recording.Comparison> compared = recorder.comparisons();
        return compared.isEmpty()
                ? filled
                : filled.replace("{peer}", SimClusterSpec.id(compared.getLast().peer()).value());
    }

    private String owners() {
        List<String> names =
                order.stream().limit(owns()).map(i -> SimClusterSpec.id(i).value()).toList();
        String before = String.join(", ", names.subList(0, names.size() - 1));
        return before.isEmpty() ? names.getLast() : before + " and " + names.getLast();
    }

    // ---- comparison with the unchanged lesson

    private Set<String> facts() {
        Set<String> facts = new LinkedHashSet<>();
        if (!answers().isEmpty()) {
            facts.add(aboutClient(answers().getLast()));
        }
        facts.addAll(recorder.facts());
        return facts;
    }

    private static String aboutClient(Answer answer) {
        String client =
                answer.client().equals(ClientObservations.UNNAMED) ? "the client" : answer.client();
        MessageLabel words = answer.words();
        if (words.equals(MessageLabel.SILENCE)) {
            return client + " has no answer";
        }
        if (words.equals(MessageLabel.WRITTEN)) {
            return client + " is told that the write has succeeded";
        }
        return words.kind().equals(MessageLabel.NO)
                ? client + " is told that " + words.text()
                : client + " has the answer “" + words.label() + "”";
    }

    private long millisOf(int step) {
        Recording.Step current = steps.get(step);
        return (recorder.microsOf(current.to()) - recorder.microsOf(current.from())) / 1_000;
    }

    /**
     * Returns a step as it is or, if its text is no longer true, with a text about the difference
     * from the unchanged lesson.
     */
    private Recording.Step compared(int number, LessonScript baseline) {
        Recording.Step step = steps.get(number);
        Recording.Step same = baseline.steps.get(number);
        String text;
        if (!differences(number, baseline).isEmpty()) {
            text = describeChanges(number, baseline);
        } else {
            Set<String> sentences =
                    recorder.sentencesBetween(step.from() + 1, recorder.lastEvent());
            List<String> unreported =
                    without(
                            baseline.recorder.sentencesBetween(same.from() + 1, same.to()),
                            sentences);
            if (unreported.isEmpty()) {
                return step;
            }
            text = "This no longer happens: “" + unreported.getFirst() + "”.";
        }
        return new Recording.Step(
                text,
                step.from(),
                step.to(),
                step.marks(),
                step.trees(),
                "",
                List.of(),
                "",
                step.race(),
                same.text());
    }

    /**
     * Describes what has happened in a step that the visitor's change has affected, without
     * repeating what earlier steps have said.
     */
    private String describeChanges(int number, LessonScript baseline) {
        boolean first = number == 0;
        Set<String> changes = new LinkedHashSet<>();
        int answers = answerCounts.get(number);
        if (answers > (first ? 0 : answerCounts.get(number - 1))) {
            changes.add(aboutClient(answers().get(answers - 1)));
        }
        List<String> differences = differences(number, baseline);
        differences.removeAll(first ? List.of() : differences(number - 1, baseline));
        changes.addAll(differences);
        changes.addAll(
                without(
                        factsOfSteps.get(number),
                        first ? factsOfSteps.get(0) : factsOfSteps.get(number - 1)));
        if (changes.isEmpty()) {
            return "With your change, this step leaves everything as it was.";
        }
        return changes.stream()
                .limit(MAX_SENTENCES)
                .map(one -> (one.startsWith("the ") ? "T" + one.substring(1) : one) + ".")
                .collect(Collectors.joining(" "));
    }

    private List<String> differences(int step, LessonScript baseline) {
        return differences(baseline.factsOfSteps.get(step), factsOfSteps.get(step));
    }

    /**
     * Describes how the state {@code now} differs from that of the unchanged lesson, {@code
     * usually}. Returns no sentence if everything in {@code usually} is also in {@code now}.
     */
    private static List<String> differences(Set<String> usually, Set<String> now) {
        List<String> missing = without(usually, now);
        missing.removeIf(sentence -> sentence.endsWith(" is absent")); // the node has joined
        missing.removeIf(sentence -> sentence.startsWith("the ring cannot change"));
        if (missing.isEmpty()) {
            return missing;
        }
        List<String> others = without(now, usually);
        Set<String> reportedSubjects =
                others.stream().map(LessonScript::subject).collect(Collectors.toSet());
        missing.removeIf(sentence -> reportedSubjects.contains(subject(sentence)));
        missing.stream().map(LessonScript::negated).forEach(others::add);
        return others;
    }

    /** Negates a sentence about a node or the client. */
    private static String negated(String sentence) {
        String verb =
                NEGATED.keySet().stream()
                        .filter(sentence::contains)
                        .min(Comparator.comparingInt(sentence::indexOf))
                        .orElseThrow();
        int at = sentence.indexOf(verb);
        return sentence.substring(0, at)
                + NEGATED.get(verb)
                + sentence.substring(at + verb.length());
    }

    /** Returns the subject of a sentence, such as "n3" or "the client". */
    private static String subject(String sentence) {
        return sentence.substring(0, sentence.indexOf(' ', sentence.startsWith("the ") ? 4 : 0));
    }

    private static List<String> without(Set<String> all, Set<String> some) {
        List<String> others = new ArrayList<>(all);
        others.removeAll(some);
        return others;
    }

    private static String firstSentences(Collection<String> sentences) {
        return sentences.stream().limit(MAX_SENTENCES).collect(Collectors.joining("; ", "", "."));
    }

    private String inTheEnd(Set<String> usually) {
        List<String> differences = differences(usually, facts());
        List<String> others = differences.isEmpty() ? without(facts(), usually) : differences;
        return "In the end, "
                + (others.isEmpty() ? "your change makes no difference." : firstSentences(others));
    }

    /**
     * Adds a step after the end of the lesson. If a visitor has changed something, the nodes
     * continue in this step, and hint delivery and anti-entropy are enabled again.
     *
     * @param text makes the text of the step, after the nodes have run
     */
    private void goOn(LessonRunOverrides overrides, Supplier<String> text) {
        maxWaitMillis = null;
        int from = beginEvent();
        if (!overrides.isEmpty()) {
            runToEnd(overrides.endMillis());
        }
        steps.add(
                new Recording.Step(
                        text.get(),
                        from,
                        recorder.lastEvent(),
                        usualMarks,
                        false,
                        "",
                        List.of(),
                        "",
                        race,
                        ""));
    }
}
