package dev.minidynamo.dashboard.scenario;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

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
    private static final int MAX_WAIT_MINUTES = 9;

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

        Step(String title) {
            this.title = title;
        }
    }

    public final String scenario;
    public final String title;
    public final String proves;
    public final List<String> promises;
    public final long startedMillis = System.currentTimeMillis();
    public final List<Step> steps = new CopyOnWriteArrayList<>();
    public volatile long tookMillis;

    /** The state in lower case: running, passed, failed or aborted. */
    public volatile String state = "running";

    /** Whether the run waits for the user to continue it. */
    public volatile boolean waiting;

    public volatile @Nullable String verdict;

    private final Scenario.Script script;
    private final boolean waitsForUser;
    private final Runnable onChange;
    private final ScenarioOperations cluster;
    private final Semaphore next = new Semaphore(0);
    private final Thread thread =
            Thread.ofPlatform().daemon().name("scenario").unstarted(this::execute);
    private volatile boolean aborted;

    /** With {@code waitsForUser}, the run waits before each step until {@link #next} is called. */
    ScenarioRun(
            Scenario scenario,
            boolean waitsForUser,
            Runnable onChange,
            Function<ScenarioOperations.Log, ScenarioOperations> operationsFactory) {
        this.scenario = scenario.name();
        this.title = scenario.title();
        this.proves = scenario.proves();
        this.promises = scenario.promises();
        this.script = scenario.script();
        this.waitsForUser = waitsForUser;
        this.onChange = onChange;
        this.cluster = operationsFactory.apply(this);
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

    @Override
    public void step(String title) throws InterruptedException {
        endStep(State.PASSED);
        if (waitsForUser) {
            next.drainPermits();
            waiting = true;
            onChange.run();
            boolean _ = next.tryAcquire(MAX_WAIT_MINUTES, TimeUnit.MINUTES);
            waiting = false;
            cluster.resendSettings();
        }
        begin(title);
    }

    private void begin(String title) {
        steps.add(new Step(title));
        onChange.run();
    }

    private void endStep(State end) {
        Step last = steps.getLast();
        if (last.state == State.RUNNING) {
            last.tookMillis = System.currentTimeMillis() - last.startedMillis;
            last.state = end;
        }
    }

    @Override
    public void evidence(String fact) {
        steps.getLast().evidence.add(fact);
        onChange.run();
    }

    private void execute() {
        State end = State.FAILED;
        String summary;
        try {
            begin("Heal the cluster");
            cluster.begin();
            script.run(cluster);
            end = State.PASSED;
            summary = "Passed: " + proves;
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
        waiting = false;
        State finalState = end;
        String finalSummary = summary;
        Thread.ofPlatform().daemon().name("healing").start(() -> heal(finalState, finalSummary));
    }

    /** Heals the cluster, and then publishes the verdict. */
    private void heal(State end, String summary) {
        begin("Heal the cluster again");
        State healed = State.PASSED;
        String failure = "";
        try {
            cluster.heal();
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
