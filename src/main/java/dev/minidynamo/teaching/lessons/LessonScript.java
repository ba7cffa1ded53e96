package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.lessons.PlayedStep.Kind;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.SimClusterRecorder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs the script of a lesson, and divides the run into steps. Each step ends with an event of its
 * own. What a visitor does at that event becomes a further step.
 *
 * <p>Texts can have placeholders, which are filled at the end of the step. {1} is the node at place
 * 1, {last} the last owner, and {owners} all owners. {n}, {r}, {w} and {r+w} are numbers. {@link
 * #let} defines other placeholders.
 */
public final class LessonScript extends LessonCluster {

    public static final String KEY = "lunch";

    /** How much longer a step may wait for an event than it takes in the unchanged lesson. */
    private static final long PATIENCE_MILLIS = 1_500;

    /** How long the step of a visitor's action waits for a change of the ring. */
    private static final long RING_CHANGE_MILLIS = 5_000;

    private static final String OWN =
            "Click a node, a link between two nodes, or the ring, and choose what happens.";

    private final @Nullable LessonScript baseline;
    private final List<PlayedStep> steps = new ArrayList<>();
    private final Map<String, String> placeholders = new LinkedHashMap<>();

    /** The owners of the key, as the script knows them. A text that names a node relies on them. */
    private Fact.Owners owners;

    private @Nullable Draft open;

    /** What the steps mark on the ring, unless a step says otherwise. */
    private int usualMarks;

    private String race = "";

    /** The step of the script that has begun. */
    private static final class Draft {

        private final Kind kind;
        private final String text;
        private final List<Claim> earlier = new ArrayList<>();
        private final List<Claim> premises = new ArrayList<>();
        private int marks;
        private int key;
        private boolean trees;
        private String question = "";
        private String solution = "";
        private List<String> choices = List.of();

        Draft(Kind kind, String text, int marks) {
            this.kind = kind;
            this.text = text;
            this.marks = marks;
        }
    }

    private LessonScript(
            LessonSetup setup,
            LessonRunOverrides overrides,
            List<VisitorAction> compared,
            @Nullable LessonScript baseline) {
        super(setup, overrides, compared);
        this.baseline = baseline;
        owners = facts.owners(0, 0);
        usualMarks =
                setup.topics().contains(LessonMessageTopic.DATA) ? Recording.Step.ALL_MARKS : 0;
    }

    /**
     * Runs a script.
     *
     * @param compared the actions of the visitor, even if this is the run without them
     * @param baseline the run without the visitor's changes; null if there are no changes
     */
    static LessonScript play(
            Consumer<LessonScript> script,
            LessonSetup setup,
            LessonRunOverrides overrides,
            List<VisitorAction> compared,
            @Nullable LessonScript baseline) {
        LessonScript run = new LessonScript(setup, overrides, compared, baseline);
        script.accept(run);
        run.endStep();
        if (baseline != null) {
            run.playAftermath();
            baseline.runToEnd();
        }
        return run;
    }

    /** Runs only the visitor's actions, in one step. */
    static LessonScript playOwn(LessonSetup setup, LessonRunOverrides overrides) {
        LessonScript run = new LessonScript(setup, overrides, overrides.actions(), null);
        if (!overrides.isEmpty()) {
            run.runToEnd();
        }
        Recording.Step step = new Recording.Step(OWN, 0, run.recorder.lastEvent());
        run.steps.add(new PlayedStep(Kind.EXPLANATION, step, List.of(), List.of()));
        return run;
    }

    /**
     * Records a run that a visitor continues after the end of a script without steps. The recording
     * has one step, and one more for each act.
     */
    public static Recording recordOpenEnded(
            Consumer<LessonScript> script,
            LessonSetup setup,
            LessonRunOverrides overrides,
            String text) {
        LessonScript run = play(script, setup, overrides, overrides.actions(), null);
        SimClusterRecorder recorder = run.recorder;
        List<Integer> ends = new ArrayList<>();
        if (!overrides.actions().isEmpty()) {
            run.runToEnd();
            overrides.actions().forEach(action -> ends.add(recorder.eventBefore(action.micros())));
        }
        ends.add(recorder.lastEvent());
        List<Recording.Step> steps = new ArrayList<>();
        int from = 0;
        for (int end : ends) {
            steps.add(new Recording.Step(text, from, Math.max(from, end)));
            from = Math.max(from, end);
        }
        return recorder.recording(steps);
    }

    List<PlayedStep> steps() {
        return steps;
    }

    List<PlayedStep> scriptedSteps() {
        return steps.stream().filter(step -> step.kind().isScripted()).toList();
    }

    // ---- methods for scripts

    /** Begins a step whose text is about the run, and relies on the facts that the step expects. */
    void step(String text) {
        begin(Kind.STORY, text);
    }

    /** Begins a step whose text is true in every run. */
    void explain(String text) {
        begin(Kind.EXPLANATION, text);
    }

    /** Lets the text of the current step rely on everything that the previous text relies on. */
    void recallPreviousStep() {
        draft().earlier.addAll(scriptedSteps().getLast().claims());
    }

    /** Lets the text of the current step rely on the facts of the step with this index. */
    void recallStep(int index) {
        draft().earlier.addAll(scriptedSteps().get(index).claims());
    }

    /** Like {@link #expect}, for facts that hold before the current step. */
    Expectation expectBefore() {
        return new Expectation(
                this, fact -> draft().earlier.add(new Claim(fact, stepFrom, stepFrom)));
    }

    void let(String placeholder, Object value) {
        placeholders.put(placeholder, value.toString());
    }

    /** Sets how much the current step marks on the ring; see {@link Recording.Step}. */
    void mark(int marks) {
        draft().marks = marks;
    }

    /** Leaves the ring out of the picture of all following steps. */
    void hideRing() {
        usualMarks = Recording.Step.NO_RING;
    }

    /** Lets the picture of the current step show the lesson's second key. */
    void showSecondKey() {
        draft().key = 1;
    }

    void showTrees() {
        draft().trees = true;
    }

    /**
     * Adds a question to the current step. The page asks it before it shows the step.
     *
     * @return an expectation for the facts on which the question relies
     */
    Expectation ask(String question, String solution, String... choices) {
        Draft draft = draft();
        draft.question = question;
        draft.solution = solution;
        draft.choices = List.of(choices);
        return new Expectation(
                this, fact -> draft.premises.add(new Claim(fact, stepFrom, stepFrom)));
    }

    /**
     * Begins a race between clients with the current step. The race lasts until the next race
     * begins.
     */
    void race(String title) {
        race = title;
    }

    /** Tells the script that the key now has the owners at these places. */
    void expectOwners(int... places) {
        List<Integer> nodes = new ArrayList<>();
        for (int place : places) {
            nodes.add(index(place));
        }
        owners = new Fact.Owners(0, nodes);
    }

    // ---- steps

    private Draft draft() {
        if (open == null) {
            throw new IllegalStateException("No step has begun.");
        }
        return open;
    }

    private void begin(Kind kind, String text) {
        endStep();
        playVisitor();
        if (baseline != null) {
            Recording.Step usual = baseline.steps.get(scriptedSteps().size()).step();
            SimClusterRecorder times = baseline.recorder;
            long millis = (times.microsOf(usual.to()) - times.microsOf(usual.from())) / 1_000;
            maxWaitMillis = millis + PATIENCE_MILLIS;
        }
        expected.clear();
        open = new Draft(kind, text, usualMarks);
    }

    private void endStep() {
        Draft draft = open;
        if (draft == null) {
            return;
        }
        open = null;
        int from = stepFrom;
        int to = markEnd();
        if (draft.kind == Kind.STORY) {
            expected.add(owners);
        }
        List<Claim> claims = new ArrayList<>(draft.earlier);
        expected.forEach(fact -> claims.add(new Claim(fact, from, to)));
        Recording.Step step =
                new Recording.Step(
                        fill(draft.text),
                        from,
                        to,
                        draft.marks,
                        draft.trees,
                        fill(draft.question),
                        draft.choices,
                        draft.solution,
                        race,
                        "",
                        List.of(),
                        draft.key);
        steps.add(new PlayedStep(draft.kind, step, claims, draft.premises));
    }

    /** Ends the events of a step with the current instant, and returns the last one. */
    private int markEnd() {
        runUntil(cluster.loop.nowNanos());
        recorder.markInstant();
        stepFrom = recorder.lastEvent();
        return stepFrom;
    }

    /** Adds a step without a text, which {@link LessonNarrator} writes. */
    private void endUnscripted(Kind kind) {
        Recording.Step step = new Recording.Step("", stepFrom, markEnd());
        steps.add(new PlayedStep(kind, step, List.of(), List.of()));
    }

    /**
     * Runs to the next microsecond. If the visitor has acted at the end of the last step, this
     * carries out the action, and shows its immediate effect in a step.
     */
    private void playVisitor() {
        while (true) {
            long nextMicrosecond = (cluster.loop.nowNanos() / 1_000 + 1) * 1_000;
            boolean acts = visitor.nextNanos() < nextMicrosecond;
            boolean hadDesiredMembers = actions.hasDesiredMembers();
            runUntil(nextMicrosecond);
            if (!acts) {
                return;
            }
            boolean takesTime = !visitor.isIdle();
            await(visitor::isIdle, MAX_WAIT_MILLIS);
            if (takesTime) {
                // In a millisecond, the answer reaches the client, and the write reaches the last
                // owner. The step ends at a whole microsecond, so that a further action at its end
                // comes after it.
                runUntil((cluster.loop.nowNanos() / 1_000 + 1_000) * 1_000);
            }
            if (hadDesiredMembers) {
                await(actions::hasDesiredMembers, RING_CHANGE_MILLIS);
                actions.explainPendingRingChange();
            }
            endUnscripted(Kind.VISITOR);
        }
    }

    /** Lets the nodes continue after the script, with a step for each further action. */
    private void playAftermath() {
        playVisitor();
        while (visitor.nextNanos() != Long.MAX_VALUE) {
            repairUntil(visitor.nextNanos() / 1_000 * 1_000);
            endUnscripted(Kind.AFTERMATH);
            playVisitor();
        }
        runToEnd();
        endUnscripted(Kind.AFTERMATH);
    }

    /** Returns a text such as "n1, n2 and n3". */
    String names(List<Integer> nodes) {
        List<String> names = nodes.stream().map(facts::nodeName).toList();
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.getLast();
    }

    private String fill(String text) {
        let("owners", names(owners.nodes()));
        let("last", node(n()).id);
        let("n", n());
        let("r", r());
        let("w", w());
        let("r+w", r() + w());
        for (int place = 1; place <= order.size(); place++) {
            let(Integer.toString(place), node(place).id);
        }
        String filled = text;
        for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
            filled = filled.replace("{" + placeholder.getKey() + "}", placeholder.getValue());
        }
        return filled;
    }
}
