package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.process.ControlException;
import dev.minidynamo.dashboard.process.NodeProcessView;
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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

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

    /** Bounds the wait of a control for a step that cannot be interrupted, such as a join. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    /** As many as fit below the table on a low screen. */
    private static final int MAX_EXCHANGES = 4;

    /**
     * Why a run ends early.
     *
     * @param heals whether the run still heals the cluster
     */
    private record Stop(String verdict, boolean heals) {}

    private record Ending(State state, String verdict) {}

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
        private volatile boolean shown;
        private volatile String progress = "";

        private Step(ScenarioStep planned, boolean shown) {
            this.shown = shown;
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
    private final CountDownLatch scriptEnded = new CountDownLatch(1);
    private final Semaphore next = new Semaphore(0);
    private final Thread thread =
            Thread.ofPlatform().daemon().name("scenario").unstarted(this::execute);
    private volatile List<ScenarioStep> plan = List.of();
    private volatile List<Key> shownKeys = List.of();
    private volatile List<ScenarioExchange> exchanges = List.of();
    private volatile @Nullable Stop stop;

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
                        "The scenario begins when all nodes are up and connected.",
                        cluster::begin);
        this.lastStep =
                new ScenarioStep(
                        "Heal the cluster again",
                        "The cluster returns to the nodes that it had, and all faults end.",
                        cluster::heal);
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

    /** Aborts the run, which still heals the cluster. */
    void abort() {
        requestStop(new Stop("Aborted.", true));
    }

    /** Stops the run, and carries out a user's change once no step can interfere with it. */
    <T> T stopFor(Intervention intervention, Supplier<T> change) {
        String stopped = "Stopped: you " + intervention.pastAction() + ".";
        requestStop(new Stop(stopped, intervention.heals()));
        try {
            boolean _ =
                    intervention.heals()
                            ? scriptEnded.await(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                            : thread.join(STOP_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            return change.get();
        } catch (ControlException refused) {
            if (stopped.equals(verdict)) {
                verdict = "Stopped: you tried to " + intervention.action() + ".";
            }
            throw refused;
        }
    }

    /** The first stop gives the verdict. A later one can still cancel the healing. */
    private synchronized void requestStop(Stop requested) {
        Stop earlier = stop;
        boolean cancelsHealing = heals() && !requested.heals;
        stop =
                earlier == null
                        ? requested
                        : new Stop(earlier.verdict, earlier.heals && requested.heals);
        if (scriptEnded.getCount() > 0 || cancelsHealing) {
            thread.interrupt();
        }
    }

    private boolean heals() {
        Stop requested = stop;
        return requested == null || requested.heals;
    }

    /** Keeps an interrupt that was meant for earlier work away from the cleaning up. */
    private synchronized void beginCleanUp() {
        scriptEnded.countDown();
        boolean _ = Thread.interrupted();
    }

    boolean usesKey(String key) {
        return cluster.isOwnKey(key);
    }

    boolean usesFolder(String prefix) {
        return usesKey(prefix)
                || shownKeys.stream().anyMatch(key -> key.toString().startsWith(prefix));
    }

    /** Returns what the page shows of the run now. */
    ScenarioStory story() {
        String stateNow = state; // read first, so that a run that has ended has all its results
        boolean running = stateNow.equals("running");
        List<Step> begun = List.copyOf(steps);
        List<ScenarioStory.Line> lines = new ArrayList<>();
        List<ScenarioStory.Line> cleanUp = new ArrayList<>();
        List<ScenarioStep> notBegun = new ArrayList<>(plan);
        boolean goesOn = running && stop == null && scriptEnded.getCount() > 0;
        for (Step step : begun) {
            boolean ofScript = notBegun.remove(step.planned) || step.planned.equals(firstStep);
            if (step.shown || step.state == State.FAILED) {
                boolean current = step.equals(begun.getLast()) && (ofScript ? goesOn : running);
                (ofScript ? lines : cleanUp).add(line(step, current));
            }
        }
        notBegun.forEach(step -> lines.add(ScenarioStory.Line.notBegun(step.title(), goesOn)));
        lines.addAll(cleanUp);
        return new ScenarioStory(
                stateNow,
                waiting,
                lines,
                running ? "" : Objects.requireNonNullElse(verdict, ""),
                startedMillis,
                tookMillis,
                shownKeys,
                exchanges);
    }

    private ScenarioStory.Line line(Step step, boolean current) {
        State state = step.state;
        return new ScenarioStory.Line(
                // The page usually leaves out the first healing, so it does not say "again".
                step.planned.equals(lastStep) ? firstStep.title() : step.title,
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

    @Override
    public void show(ScenarioExchange exchange) {
        List<ScenarioExchange> latest = new ArrayList<>(exchanges);
        if (stop == null && (latest.isEmpty() || !latest.getLast().equals(exchange))) {
            latest.add(exchange);
            exchanges =
                    List.copyOf(
                            latest.subList(
                                    Math.max(0, latest.size() - MAX_EXCHANGES), latest.size()));
        }
    }

    private void execute() {
        Ending ending;
        try {
            ending = new Ending(State.PASSED, "Passed: " + runScript());
        } catch (ScenarioFailedException | ControlException | InterruptedException e) {
            ending = fail(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) { // otherwise the state would stay "running"
            LOG.warn("The scenario {} could not run.", scenario, e);
            ending = fail("the scenario could not run: " + e.getMessage() + ".");
        }
        endStep(ending.state);
        if (ending.state == State.PASSED && pausesBeforeHealing) {
            pauseBeforeHealing();
        }
        String failure = cleanUp();
        tookMillis = System.currentTimeMillis() - startedMillis;
        verdict = ending.verdict + failure;
        State end =
                ending.state == State.PASSED && !failure.isEmpty() ? State.FAILED : ending.state;
        state = end.name().toLowerCase(Locale.ROOT);
        onChange.run();
    }

    /** Records why the script has ended early, and returns the verdict. */
    private Ending fail(String message) {
        Stop requested = stop;
        if (requested != null) { // the error of an interrupted step says nothing about the store
            return new Ending(State.ABORTED, requested.verdict);
        }
        String sentence = cluster.withoutPrefix(message).strip();
        if (plan.isEmpty()) { // the script does not fit this cluster
            return new Ending(State.FAILED, "Failed: " + sentence);
        }
        evidence(sentence);
        return new Ending(
                State.FAILED,
                "Failed: %s This happened in the step “%s”."
                        .formatted(sentence, steps.getLast().title));
    }

    /** Runs all steps but the last, and returns what they have measured. */
    private String runScript() throws InterruptedException {
        beginHealing(firstStep);
        Scenario.Script script = scriptFactory.apply(cluster);
        try {
            plan = script.steps();
            requireNotStopped();
            firstStep.action().run();
            for (ScenarioStep step : plan) {
                requireNotStopped();
                endStep(State.PASSED);
                if (pause.isPositive()) {
                    pauseBetweenSteps();
                }
                begin(step, true);
                if (pause.isPositive()) {
                    cluster.renewFaults();
                }
                step.action().run();
            }
            requireNotStopped();
            return script.result();
        } finally {
            script.stop();
        }
    }

    /** A step can end normally although it was interrupted. */
    private void requireNotStopped() throws InterruptedException {
        if (stop != null) {
            throw new InterruptedException();
        }
    }

    /** A node can also change without the dashboard's controls, for example in a terminal. */
    private void pauseBetweenSteps() throws InterruptedException {
        List<NodeProcessView> before = cluster.processes();
        pause();
        cluster.changedSince(before)
                .map(node ->
                        "Stopped: something other than the scenario has stopped or started "
                                + node
                                + ".")
                .ifPresent(sentence -> requestStop(new Stop(sentence, true)));
        requireNotStopped();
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

    /** Begins a step that the page shows only if there is something to heal. */
    private void beginHealing(ScenarioStep step) {
        begin(step, false);
        steps.getLast().shown = cluster.needsHealing();
    }

    private void begin(ScenarioStep step, boolean shown) {
        steps.add(new Step(step, shown));
        onChange.run();
    }

    private void endStep(State end) {
        Step last = steps.getLast();
        if (last.state == State.RUNNING) {
            last.tookMillis = System.currentTimeMillis() - last.startedMillis;
            last.state = end;
        }
    }

    /**
     * Heals the cluster. If the user has taken control, only ends the temporary settings. Returns
     * an addition to the verdict if that fails, and otherwise an empty text.
     */
    private String cleanUp() {
        beginCleanUp();
        String failure = "";
        if (heals()) {
            failure =
                    attempt(() -> {
                        beginHealing(lastStep);
                        lastStep.action().run();
                    });
        }
        if (!heals()) { // the user can also take control during the healing
            endStep(State.ABORTED);
            beginCleanUp();
            ScenarioStep release =
                    new ScenarioStep("End the scenario's settings", "", cluster::endSettings);
            begin(release, false);
            failure = attempt(release.action());
        }
        endStep(failure.isEmpty() ? State.PASSED : State.FAILED);
        return failure;
    }

    private static String attempt(ScenarioStep.Action cleanUp) {
        try {
            cleanUp.run();
            return "";
        } catch (InterruptedException | RuntimeException | Error e) {
            return " Not healed: " + e.getMessage();
        }
    }
}
