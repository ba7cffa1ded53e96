package dev.minidynamo.simulation.support;

import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.simulation.invariants.SiblingHistoryChecker;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.lessons.PlanRecorder;
import dev.minidynamo.teaching.recording.PuzzleOrRuleVerdict;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.replay.Replay;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Saves a run of the checks as a replay for the player. It repeats the run while a recorder listens
 * too, and saves the recording only if both runs have the same trace.
 */
public final class SavedRun {

    /** The picture has room for few keys, and each key slows the recorder down. */
    private static final int MAX_KEYS = 8;

    /** The player does not open larger files. */
    private static final int MAX_BYTES = 4_000_000;

    private static final int MAX_FINDING_CHARS = 500;

    private final long seed;
    private final InvariantViolation violation;
    private final List<Key> keys;
    private SimCluster cluster;
    private PlanRecorder recorder;

    private SavedRun(long seed, InvariantViolation violation, List<Key> keys) {
        this.seed = seed;
        this.violation = violation;
        this.keys = keys;
    }

    /** Saves a run, and returns a sentence that says how to open it, or why it was not saved. */
    public static String save(Simulation.Verdict run, SimNodeFactory nodes) {
        SavedRun saved =
                new SavedRun(
                        run.scenario().seed(),
                        run.violation(),
                        IntStream.range(0, run.scenario().spec().keys())
                                .mapToObj(SimClusterSpec::key)
                                .toList());
        return saved.write(
                Simulation.run(run.scenario(), nodes, saved::listenTo).traceHash()
                        == run.traceHash());
    }

    /** Like {@link #save(Simulation.Verdict, SimNodeFactory)}, for a run with carts. */
    public static String save(SiblingSimulation.Verdict run, SimNodeFactory nodes) {
        SavedRun saved =
                new SavedRun(
                        run.scenario().seed(),
                        run.violation(),
                        IntStream.range(0, run.scenario().spec().keys())
                                .mapToObj(SiblingHistoryChecker::key)
                                .toList());
        return saved.write(
                SiblingSimulation.run(run.scenario(), nodes, saved::listenTo).traceHash()
                        == run.traceHash());
    }

    public static Path fileOf(long seed) {
        return Path.of("target", "seeds", seed + ".json");
    }

    private void listenTo(SimCluster repeated) {
        cluster = repeated;
        recorder =
                new PlanRecorder(cluster, shownKeys()) {
                    @Override
                    public void sample() {
                        cluster.nodes.forEach(node -> node.disk().setObserved(true));
                        super.sample();
                        cluster.nodes.forEach(node -> node.disk().setObserved(false));
                    }
                };
        cluster.setListener(both(recorder, cluster.listener()));
    }

    /** The keys that the violation names come first, because the player opens with the first. */
    private List<Key> shownKeys() {
        return keys.stream()
                .sorted(Comparator.comparing(key -> !isNamed(key)))
                .limit(MAX_KEYS)
                .toList();
    }

    private boolean isNamed(Key key) {
        return violation != null
                && Pattern.compile(Pattern.quote(key.toString()) + "\\b")
                        .matcher(violation.getMessage())
                        .find();
    }

    private static SimClusterListener both(SimClusterListener first, SimClusterListener second) {
        return (SimClusterListener)
                Proxy.newProxyInstance(
                        SavedRun.class.getClassLoader(),
                        new Class<?>[] {SimClusterListener.class},
                        (_, event, arguments) -> {
                            try {
                                event.invoke(first, arguments);
                                return event.invoke(second, arguments);
                            } catch (InvocationTargetException thrown) {
                                throw thrown.getCause();
                            }
                        });
    }

    private String write(boolean hasSameTrace) {
        if (!hasSameTrace) {
            return "The run was not saved, because it is too long for the recorder, or the"
                    + " recorder's reads have changed it.";
        }
        byte[] json = JsonMapper.shared().writeValueAsBytes(replay());
        if (json.length > MAX_BYTES) {
            return "The run was not saved, because it is too large for the player.";
        }
        try {
            Files.createDirectories(fileOf(seed).getParent());
            Files.write(fileOf(seed), json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "Run java -jar target/mini-dynamo.jar simulate, and open "
                + fileOf(seed)
                + " as a saved replay on http://localhost:8080/simulate";
    }

    private Replay replay() {
        recorder.markInstant();
        Recording recording = recorder.finish("The run ends.");
        if (violation != null) {
            long seenMicros = violation.seenAt(cluster.loop.nowMillis() + 1) * 1_000;
            String text = violation.getMessage();
            recording =
                    recording.with(
                            new PuzzleOrRuleVerdict(
                                    recorder.eventBefore(seenMicros),
                                    text.substring(0, Math.min(text.length(), MAX_FINDING_CHARS))));
        }
        List<Replay.Scene> scenes =
                Collections.nCopies(recording.steps().size(), new Replay.Scene(0, false, false));
        return new Replay(Replay.FORMAT, 0, scenes, recording);
    }
}
