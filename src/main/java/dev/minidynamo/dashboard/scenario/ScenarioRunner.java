package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.ScenarioRunReport.State;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.scenario.ScenarioRun.Phase;
import dev.minidynamo.dashboard.scenario.ScenarioRun.Role;
import dev.minidynamo.dashboard.scenario.ScenarioRun.Step;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Runs a scenario once, on a thread of its own. Other threads see the run only as {@link #snapshot
 * snapshots}.
 */
final class ScenarioRunner implements ScenarioOperations.Log {

    static final String HEALING_TITLE = "Heal the cluster";
    static final String LAST_HEALING_TITLE = "Heal the cluster again";

    private static final Logger LOG = LoggerFactory.getLogger(ScenarioRunner.class);

    /**
     * The maximum time to wait for the user before a step. If it were longer, the temporary
     * settings of the nodes would end meanwhile.
     */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(9);

    /**
     * How long a user's intervention waits for a step that cannot be interrupted, such as a
     * restart.
     */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The number of requests that are shown. This many fit below the table on a screen of little
     * height.
     */
    private static final int MAX_EXCHANGES = 4;

    /**
     * Why a run ends early.
     *
     * @param heals whether the run still heals the cluster
     */
    private record Stop(String verdict, boolean heals) {}

    private record Ending(State state, String verdict) {}

    private final Scenario scenario;
    private final Duration pause;
    private final boolean pausesBeforeHealing;
    private final Runnable onChange;
    private final ScenarioCluster cluster;
    private final ScenarioOperations operations;
    private final long startedMillis = System.currentTimeMillis();
    private final CountDownLatch scriptEnded = new CountDownLatch(1);
    private final Semaphore next = new Semaphore(0);
    private final Thread thread =
            Thread.ofPlatform().daemon().name("scenario").unstarted(this::execute);

    // The monitor guards the following fields.
    private final List<Step> steps = new ArrayList<>();
    private final List<String> notBegun = new ArrayList<>();
    private final List<ScenarioExchange> exchanges = new ArrayList<>();
    private List<Key> shownKeys = List.of();
    private ScenarioDisplay display = ScenarioDisplay.USUAL;
    private @Nullable QuorumTable table;
    private Phase phase = Phase.STEPPING;
    private String ending = "";
    private long tookMillis;
    private @Nullable Stop stop;

    /**
     * Creates a runner; see {@link ScenarioService#start} for {@code waitsForUser} and {@code
     * pause}.
     */
    ScenarioRunner(
            Scenario scenario,
            boolean waitsForUser,
            Duration pause,
            Runnable onChange,
            ScenarioCluster cluster) {
        this.scenario = scenario;
        this.pause = waitsForUser ? MAX_PAUSE : pause;
        this.pausesBeforeHealing = pause.isPositive();
        this.onChange = onChange;
        this.cluster = cluster;
        this.operations = new ScenarioOperations(cluster, this);
    }

    boolean waitsForUser() {
        return pause.equals(MAX_PAUSE);
    }

    synchronized ScenarioRun snapshot() {
        return new ScenarioRun(
                scenario.name(),
                scenario.title(),
                scenario.proves(),
                scenario.promises(),
                startedMillis,
                tookMillis,
                List.copyOf(steps),
                table,
                phase,
                List.copyOf(notBegun),
                ending,
                shownKeys,
                List.copyOf(exchanges),
                display);
    }

    /** Applies a change under the lock, and then notifies the pages. */
    private void publish(Runnable change) {
        synchronized (this) {
            change.run();
        }
        onChange.run();
    }

    // ---- what other threads ask for

    void start() {
        thread.start();
    }

    boolean running() {
        return snapshot().running();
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
            publish(() ->
                    ending =
                            ending.replace(
                                    stopped,
                                    "Stopped: you tried to " + intervention.action() + "."));
            throw refused;
        }
    }

    /**
     * Asks the run to stop. The first request determines the verdict; a later one can still cancel
     * the healing.
     */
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

    private synchronized boolean heals() {
        return stop == null || stop.heals;
    }

    /**
     * Marks the script as ended, and clears a pending interrupt, so that an interrupt meant for
     * earlier work does not abort the clean-up.
     */
    private synchronized void beginCleanUp() {
        scriptEnded.countDown();
        boolean _ = Thread.interrupted();
    }

    boolean usesKey(String key) {
        return operations.isOwnKey(key);
    }

    synchronized boolean usesFolder(String prefix) {
        return usesKey(prefix)
                || shownKeys.stream().anyMatch(key -> key.toString().startsWith(prefix));
    }

    // ---- what the script reports

    @Override
    public void evidence(String fact) {
        publish(() -> steps.add(steps.removeLast().withEvidence(fact)));
    }

    /**
     * Records the progress without notifying the pages. It changes often, so they get it with the
     * next poll.
     */
    @Override
    public synchronized void progress(long done, long total) {
        steps.add(steps.removeLast().withProgress(done + " of " + total));
    }

    @Override
    public void show(List<String> keys) {
        publish(() -> shownKeys = keys.stream().map(Key::utf8).toList());
    }

    @Override
    public synchronized void show(ScenarioExchange exchange) {
        if (stop == null && (exchanges.isEmpty() || !exchanges.getLast().equals(exchange))) {
            exchanges.removeIf(earlier -> earlier.sideBySide() != exchange.sideBySide());
            exchanges.add(exchange);
            if (exchanges.size() > MAX_EXCHANGES) {
                exchanges.removeFirst();
            }
        }
    }

    /** Like {@link #progress}, this does not notify the pages. */
    @Override
    public synchronized void show(QuorumTable measured) {
        table = measured;
    }

    @Override
    public void changeDisplay(UnaryOperator<ScenarioDisplay> change) {
        publish(() -> display = change.apply(display));
    }

    // ---- the thread of the run

    private void execute() {
        List<String> members = cluster.nodes();
        Ending ofScript = runToEnd();
        endStep(ofScript.state);
        boolean passed = ofScript.state == State.PASSED;
        if (passed && pausesBeforeHealing) {
            pauseBeforeHealing();
        }
        publish(() -> {
            phase = passed ? Phase.HEALING : Phase.STOPPING;
            ending = ofScript.verdict;
        });
        String failure = cleanUp(members, passed);
        publish(() -> {
            tookMillis = System.currentTimeMillis() - startedMillis;
            ending += failure;
            if (ofScript.state == State.ABORTED) {
                phase = Phase.ABORTED;
            } else {
                phase = passed && failure.isEmpty() ? Phase.PASSED : Phase.FAILED;
            }
        });
    }

    private Ending runToEnd() {
        try {
            return new Ending(State.PASSED, "Passed: " + runScript());
        } catch (ScenarioFailedException | ControlException | InterruptedException e) {
            return fail(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) { // otherwise the state would stay "running"
            LOG.warn("The scenario {} could not run.", scenario.name(), e);
            return fail("the scenario could not run: " + e.getMessage() + ".");
        }
    }

    /** Records why the script has ended early, and returns the verdict. */
    private synchronized Ending fail(String message) {
        if (stop != null) { // the error of an interrupted step says nothing about the store
            return new Ending(State.ABORTED, stop.verdict);
        }
        String sentence = operations.withoutPrefix(message).strip();
        // No step of the script has been planned, so the script does not fit this cluster.
        if (steps.size() <= 1 && notBegun.isEmpty()) {
            return new Ending(State.FAILED, "Failed: " + sentence);
        }
        steps.add(steps.removeLast().withEvidence(sentence));
        return new Ending(
                State.FAILED,
                "Failed: %s This happened in the step “%s”."
                        .formatted(sentence, steps.getLast().title()));
    }

    /** Heals the cluster, runs the steps of the script, and returns what they have measured. */
    private String runScript() throws InterruptedException {
        ScenarioStep healing =
                new ScenarioStep(
                        HEALING_TITLE,
                        "The scenario begins when all nodes are up and connected.",
                        () -> cluster.begin(this::evidence));
        begin(healing, Role.PREPARATION, cluster.needsHealing());
        Scenario.Script script = scenario.script().apply(operations);
        try {
            List<ScenarioStep> plan = script.steps();
            publish(() -> plan.forEach(step -> notBegun.add(step.title())));
            requireNotStopped();
            healing.action().run();
            for (ScenarioStep step : plan) {
                requireNotStopped();
                endStep(State.PASSED);
                if (pause.isPositive()) {
                    pauseBetweenSteps();
                }
                begin(step, Role.SCRIPT, true);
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

    /**
     * Throws if a stop was requested. This check is needed because a step can end normally although
     * it was interrupted.
     */
    private synchronized void requireNotStopped() throws InterruptedException {
        if (stop != null) {
            throw new InterruptedException();
        }
    }

    /**
     * Pauses, and stops the run if a node was stopped or started meanwhile. This can happen outside
     * the dashboard, for example in a terminal.
     */
    private void pauseBetweenSteps() throws InterruptedException {
        List<NodeProcessView> before = operations.processes();
        pause();
        operations
                .changedSince(before)
                .map(node ->
                        "Stopped: something other than the scenario has stopped or started "
                                + node
                                + ".")
                .ifPresent(sentence -> requestStop(new Stop(sentence, true)));
        requireNotStopped();
    }

    private void pause() throws InterruptedException {
        next.drainPermits();
        publish(() -> phase = Phase.WAITING);
        try {
            boolean _ = next.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            synchronized (this) {
                phase = Phase.STEPPING;
            }
        }
    }

    /** Lets the audience see the effect of the last step, which the healing would remove. */
    private void pauseBeforeHealing() {
        try {
            pause();
        } catch (InterruptedException abort) {
            // Every check has passed, so an abort only ends the pause and does not change the
            // verdict.
            Thread.currentThread().interrupt();
        }
    }

    private void begin(ScenarioStep step, Role role, boolean shown) {
        publish(() -> {
            steps.add(Step.begun(step, role, shown, System.currentTimeMillis()));
            if (role == Role.SCRIPT) {
                notBegun.removeFirst();
            }
        });
    }

    private synchronized void endStep(State end) {
        if (!steps.isEmpty()) {
            steps.add(steps.removeLast().ended(end, System.currentTimeMillis()));
        }
    }

    /**
     * Heals the cluster. If the user has intervened, only ends the temporary settings. Returns a
     * sentence to append to the verdict if this fails, and otherwise an empty text.
     */
    private String cleanUp(List<String> members, boolean passed) {
        beginCleanUp();
        String failure = "";
        if (heals()) {
            ScenarioStep healing =
                    new ScenarioStep(
                            LAST_HEALING_TITLE,
                            describeHealing(members),
                            () -> {
                                cluster.heal(this::evidence);
                                // A user who aborts a run, or reads its failure, should not have to
                                // wait.
                                if (passed) {
                                    cluster.awaitSettled();
                                }
                            });
            failure =
                    attempt(() -> {
                        begin(healing, Role.CLEAN_UP, cluster.needsHealing());
                        healing.action().run();
                    });
        }
        // Checked again, because the user can also intervene during the healing.
        if (!heals()) {
            endStep(State.ABORTED);
            beginCleanUp();
            ScenarioStep release =
                    new ScenarioStep("End the scenario's settings", "", this::endSettings);
            begin(release, Role.CLEAN_UP, false);
            failure = attempt(release.action());
        }
        endStep(failure.isEmpty() ? State.PASSED : State.FAILED);
        return failure;
    }

    private String describeHealing(List<String> members) {
        List<String> added =
                cluster.nodes().stream().filter(node -> !members.contains(node)).toList();
        return added.isEmpty()
                ? "All faults end."
                : DisplayFormat.list(added)
                        + " leaves again. The other nodes take over its keys, and catch up on them"
                        + " by anti-entropy.";
    }

    private void endSettings() throws InterruptedException {
        cluster.endSettings();
        evidence("anti-entropy and the delivery of hints have their usual settings");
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
