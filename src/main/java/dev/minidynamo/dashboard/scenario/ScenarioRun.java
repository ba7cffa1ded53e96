package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One run of a scenario: its steps, the evidence, and the verdict, as shown on the page and in
 * JSON. The thread of the run writes it while other threads read it.
 */
public final class ScenarioRun implements ScenarioReport, ScenarioOperations.Log {

    private static final Logger LOG = LoggerFactory.getLogger(ScenarioRun.class);

    /**
     * The maximum time to wait for the user before a step. If it were longer, the temporary
     * settings of the nodes would end meanwhile.
     */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(9);

    public enum State {
        RUNNING,
        PASSED,
        FAILED,
        ABORTED
    }

    public static final class Step {

        public final String title;
        public final List<String> evidence = new CopyOnWriteArrayList<>();
        public final long startedMillis = System.currentTimeMillis();
        public volatile long tookMillis;
        public volatile State state = State.RUNNING;

        private final ScenarioStep planned;
        private volatile String progress = "";

        private Step(ScenarioStep planned) {
            this.title = planned.title();
            this.planned = planned;
        }
    }

    public final String scenario;
    public final String title;
    public final String proves;
    public final List<String> promises;
    public final long startedMillis = System.currentTimeMillis();

    /** The steps that have begun. */
    public final List<Step> steps = new CopyOnWriteArrayList<>();

    public volatile long tookMillis;

    /** The state in lower case: running, passed, failed or aborted. */
    public volatile String state = "running";

    /** Whether the run pauses before its next step. */
    public volatile boolean waiting;

    public volatile @Nullable String verdict;

    private final Function<ScenarioOperations, Scenario.Script> scriptFactory;
    private final Duration pause;
    private final boolean pausesBeforeHealing;
    private final Runnable onChange;
    private final ScenarioOperations cluster;
    private final ScenarioStep firstStep;
    private final ScenarioStep lastStep;
    private final Semaphore next = new Semaphore(0);
    private final Thread thread =
            Thread.ofPlatform().daemon().name("scenario").unstarted(this::execute);
    private volatile List<ScenarioStep> plan;
    private volatile List<Key> shownKeys = List.of();
    private volatile boolean aborted;

    /** {@link ScenarioService#start} explains {@code waitsForUser} and {@code pause}. */
    ScenarioRun(
            Scenario scenario,
            boolean waitsForUser,
            Duration pause,
            Runnable onChange,
            Function<ScenarioOperations.Log, ScenarioOperations> operationsFactory) {
        this.scenario = scenario.name();
        this.title = scenario.title();
        this.proves = scenario.proves();
        this.promises = scenario.promises();
        this.scriptFactory = scenario.script();
        this.pause = waitsForUser ? MAX_PAUSE : pause;
        this.pausesBeforeHealing = pause.isPositive();
        this.onChange = onChange;
        this.cluster = operationsFactory.apply(this);
        this.firstStep =
                new ScenarioStep(
                        "Heal the cluster",
                        "Each column of the table is a node. All of them are up.",
                        cluster::begin);
        this.lastStep =
                new ScenarioStep(
                        "Heal the cluster again",
                        "The cluster returns to the nodes that it had, and all faults end.",
                        cluster::heal);
        this.plan = List.of(firstStep, lastStep);
    }

    void start() {
        thread.start();
    }

    boolean running() {
        return state.equals("running");
    }

    void next() {
        next.release();
    }

    /** Aborts the run. The cluster is still healed, on a separate thread. */
    void abort() {
        aborted = true;
        thread.interrupt();
    }

    /** Returns what the page shows of the run now. */
    ScenarioStory story() {
        String stateNow = state; // read first, so that a run that has ended has all its results
        boolean running = stateNow.equals("running");
        List<Step> begun = List.copyOf(steps);
        List<ScenarioStory.Line> lines = new ArrayList<>();
        for (ScenarioStep planned : plan) {
            lines.add(
                    begun.stream()
                            .filter(step -> step.planned.equals(planned))
                            .findFirst()
                            .map(step -> line(step, running && step.equals(begun.getLast())))
                            .orElseGet(
                                    () -> ScenarioStory.Line.notBegun(planned.title(), running)));
        }
        return new ScenarioStory(
                stateNow,
                waiting,
                lines,
                running ? "" : Objects.requireNonNullElse(verdict, ""),
                startedMillis,
                tookMillis,
                shownKeys);
    }

    private static ScenarioStory.Line line(Step step, boolean current) {
        State state = step.state;
        return new ScenarioStory.Line(
                step.title,
                state.name().toLowerCase(Locale.ROOT),
                current ? step.planned.watch() : "",
                state == State.RUNNING ? step.progress : "",
                List.copyOf(step.evidence),
                step.tookMillis);
    }

    @Override
    public void evidence(String fact) {
        steps.getLast().evidence.add(fact);
        onChange.run();
    }

    /** Progress changes often, so pages get it only with their next sample. */
    @Override
    public void progress(long done, long total) {
        steps.getLast().progress = done + " of " + total;
    }

    @Override
    public void show(List<String> keys) {
        shownKeys = keys.stream().map(Key::utf8).toList();
        onChange.run();
    }

    private void execute() {
        State end = State.FAILED;
        String summary;
        try {
            summary = "Passed: " + runScript();
            end = State.PASSED;
        } catch (ScenarioFailedException | InterruptedException e) {
            summary = "Failed: " + e.getMessage();
        } catch (RuntimeException | Error e) { // otherwise the state would stay "running"
            LOG.warn("The scenario {} could not run.", scenario, e);
            summary = "Failed: the scenario could not run: " + e.getMessage();
        }
        // An abort interrupts the current step, whose error then says nothing about the scenario.
        if (aborted && end != State.PASSED) {
            end = State.ABORTED;
            summary = "Aborted.";
        }
        endStep(end);
        if (end == State.PASSED && pausesBeforeHealing) {
            pauseBeforeHealing();
        }
        State finalState = end;
        String finalSummary = summary;
        Thread.ofPlatform().daemon().name("healing").start(() -> heal(finalState, finalSummary));
    }

    /** Runs all steps but the last, and returns what they have measured. */
    private String runScript() throws InterruptedException {
        begin(firstStep);
        Scenario.Script script = scriptFactory.apply(cluster);
        try {
            List<ScenarioStep> own = script.steps();
            plan =
                    Stream.of(List.of(firstStep), own, List.of(lastStep))
                            .flatMap(List::stream)
                            .toList();
            firstStep.action().run();
            for (ScenarioStep step : own) {
                endStep(State.PASSED);
                if (pause.isPositive()) {
                    pause();
                    cluster.resendSettings();
                }
                begin(step);
                step.action().run();
            }
            return script.result();
        } finally {
            script.stop();
        }
    }

    private void pause() throws InterruptedException {
        next.drainPermits();
        waiting = true;
        onChange.run();
        try {
            boolean _ = next.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            waiting = false;
        }
    }

    /** Lets the audience see the effect of the last step, which the healing would remove. */
    private void pauseBeforeHealing() {
        try {
            pause();
        } catch (InterruptedException abort) {
            Thread.currentThread().interrupt(); // every check has passed, so it only ends the pause
        }
    }

    private void begin(ScenarioStep step) {
        steps.add(new Step(step));
        onChange.run();
    }

    private void endStep(State end) {
        Step last = steps.getLast();
        if (last.state == State.RUNNING) {
            last.tookMillis = System.currentTimeMillis() - last.startedMillis;
            last.state = end;
        }
    }

    /** Heals the cluster, and then publishes the verdict. */
    private void heal(State end, String summary) {
        begin(lastStep);
        State healed = State.PASSED;
        String failure = "";
        try {
            lastStep.action().run();
        } catch (InterruptedException | RuntimeException | Error e) {
            healed = State.FAILED;
            failure = " Not healed: " + e.getMessage();
        }
        endStep(healed);
        tookMillis = System.currentTimeMillis() - startedMillis;
        verdict = summary + failure;
        state = (end == State.PASSED ? healed : end).name().toLowerCase(Locale.ROOT);
        onChange.run();
    }
}
