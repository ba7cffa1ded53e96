package dev.minidynamo.dashboard.scenario;

import static dev.minidynamo.dashboard.scenario.ScenarioOperations.duration;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.dashboard.scenario.ScenarioKeySet.Word;
import dev.minidynamo.process.NodeProcessControl.Action;

import java.util.Arrays;
import java.util.List;

/** A node hangs without closing its connections, and the others stop waiting for it. */
final class GrayFailureScenario implements Scenario.Script {

    private static final int KEYS = ScenarioKeySet.OF_ONE_NODE;

    private static final int MEASURED_WRITES = 60;

    /**
     * The increase in the latency of writes that the scenario always tolerates, because the
     * operating system's scheduler alone can cause it.
     */
    private static final long TOLERATED_MICROS = 20_000;

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final ScenarioKeySet keys;
    private final String writer;
    private final String victim;
    private int orders;
    private long usualMicros;
    private long pausedMicros;
    private long caughtUpMillis;

    GrayFailureScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.keys = new ScenarioKeySet(operations);
        this.writer = cluster.nodes().get(0);
        this.victim = cluster.nodes().get(1);
    }

    @Override
    public List<ScenarioStep> steps() {
        return List.of(
                keys.firstStep(victim, writer),
                new ScenarioStep(
                        "Measure writes while all nodes are up",
                        "This median is the usual time of a write.",
                        this::measureUsual),
                new ScenarioStep(
                        "Pause " + victim + " (SIGSTOP), and keep writing",
                        victim + " is marked “paused”. Its process is alive, but answers nothing.",
                        this::pause),
                new ScenarioStep(
                        "Write new values, and measure again",
                        "The median stays low, because "
                                + writer
                                + " does not wait for "
                                + victim
                                + ". Yellow tags are the hints for "
                                + victim
                                + ".",
                        this::measurePaused),
                new ScenarioStep(
                        "Resume " + victim,
                        "The yellow tags disappear, and " + victim + " gets the new values.",
                        this::resume));
    }

    private void measureUsual() {
        medianOfWrites(); // warms the nodes up
        usualMicros = medianOfWrites();
        keys.showRequests(describeWrites("with all nodes up"), describeMedian(usualMicros));
    }

    private static String describeWrites(String circumstance) {
        return "Put " + MEASURED_WRITES + " keys " + circumstance;
    }

    private static String describeMedian(long micros) {
        return "median " + DisplayFormat.micros(micros);
    }

    private void pause() throws InterruptedException {
        long start = System.currentTimeMillis();
        cluster.node(victim).act(Action.PAUSE);
        medianOfWrites();
        keys.showRequests(describeWrites("right after the pause"), "all stored");
        cluster.await(
                writer + " to suspect " + victim, () -> cluster.report(writer).suspects(victim));
        operations.evidence(
                "%s stopped waiting for %s within %s"
                        .formatted(writer, victim, duration(System.currentTimeMillis() - start)));
    }

    private void measurePaused() {
        keys.put(writer, Word.SECOND);
        pausedMicros = medianOfWrites();
        String writes = describeWrites("while " + victim + " is paused");
        long maxMicros = Math.max(2 * usualMicros, usualMicros + TOLERATED_MICROS);
        if (pausedMicros > maxMicros) {
            keys.showFailedRequests(writes, describeMedian(pausedMicros));
            throw new ScenarioFailedException(
                    "The median is %s, but must be at most %s."
                            .formatted(
                                    DisplayFormat.micros(pausedMicros),
                                    DisplayFormat.micros(maxMicros)));
        }
        keys.showRequests(writes, describeMedian(pausedMicros));
    }

    private void resume() throws InterruptedException {
        cluster.node(victim).act(Action.RESUME);
        caughtUpMillis = keys.awaitOn(victim, writer);
        cluster.await(
                writer + " to stop suspecting " + victim,
                () -> !cluster.report(writer).suspects(victim));
        operations.evidence(writer + " no longer suspects " + victim);
        operations.evidence(
                "%s has all %d new values after %s"
                        .formatted(victim, KEYS, duration(caughtUpMillis)));
    }

    /** Writes new keys one after the other; returns the median latency in microseconds. */
    private long medianOfWrites() {
        long[] micros = new long[MEASURED_WRITES];
        for (int i = 0; i < micros.length; i++) {
            String key = operations.key("order-" + ++orders);
            ExplainedRequest write = cluster.write(writer, key, ScenarioKeySet.word(i, Word.FIRST));
            operations.checkStored(key, write);
            micros[i] = write.micros();
        }
        Arrays.sort(micros);
        long median = micros[micros.length / 2];
        operations.evidence(
                "of %d writes, the median took %s and the slowest %s"
                        .formatted(
                                micros.length,
                                DisplayFormat.micros(median),
                                DisplayFormat.micros(micros[micros.length - 1])));
        return median;
    }

    @Override
    public String result() {
        return "The median write took %s with all nodes up, and %s while %s was paused. %s had all %d new values %s after it was resumed."
                .formatted(
                        DisplayFormat.micros(usualMicros),
                        DisplayFormat.micros(pausedMicros),
                        victim,
                        victim,
                        KEYS,
                        duration(caughtUpMillis));
    }
}
