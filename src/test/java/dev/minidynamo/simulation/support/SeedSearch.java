package dev.minidynamo.simulation.support;

import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs seeds of several kinds on all processors, and goes on after a failure. The next seed is of
 * the kind that has used the least of its share of the time, so that slow kinds do not crowd out
 * quick ones.
 */
public final class SeedSearch {

    /** The time limit of one seed. It is far longer than any seed takes, even on a busy machine. */
    private static final Duration MAX_SEED_TIME = Duration.ofMinutes(20);

    private static final int SEEDS_PER_REPORT = 500;

    /** A seed that breaks a promise. */
    public record Failure(SeedKind kind, long seed, String promise, String message) {
        @Override
        public String toString() {
            return "seed %d (%s) breaks %s\n  %s\n  replay: %s"
                    .formatted(seed, kind, promise, message, kind.replayCommand(seed));
        }
    }

    private final SimNodeFactory nodes;
    private final long firstNumber;
    private final Consumer<String> progress;
    private final Map<SeedKind, Integer> started = new EnumMap<>(SeedKind.class);
    private final Map<SeedKind, Long> spentNanos = new EnumMap<>(SeedKind.class);
    private final List<Failure> failures = new ArrayList<>();
    private int total;

    /**
     * @param firstNumber the number of the first seed within the range of each kind
     * @param progress receives each failure at once, and a summary now and then
     */
    public SeedSearch(
            List<SeedKind> kinds,
            SimNodeFactory nodes,
            long firstNumber,
            Consumer<String> progress) {
        this.nodes = nodes;
        this.firstNumber = firstNumber;
        this.progress = progress;
        for (SeedKind kind : kinds) {
            started.put(kind, 0);
            spentNanos.put(kind, 0L);
        }
    }

    /** Runs seeds until the time is over or {@code maxSeeds} have run; returns the failures. */
    public List<Failure> run(Duration time, int maxSeeds) {
        long endNanos = System.nanoTime() + time.toNanos();
        Runnable work =
                () -> {
                    while (System.nanoTime() - endNanos < 0 && runNext(maxSeeds)) {}
                };
        Stream.generate(() -> CompletableFuture.runAsync(work, SeedSearch::startThread))
                .limit(Runtime.getRuntime().availableProcessors())
                .toList()
                .forEach(CompletableFuture::join);
        progress.accept(summary());
        return List.copyOf(failures);
    }

    private static void startThread(Runnable task) {
        Thread.ofPlatform().daemon().start(task);
    }

    private boolean runNext(int maxSeeds) {
        SeedKind kind;
        long seed;
        synchronized (this) {
            if (total == maxSeeds) {
                return false;
            }
            kind = Collections.min(spentNanos.keySet(), Comparator.comparing(spentNanos::get));
            seed = kind.seed(firstNumber + started.merge(kind, 1, Integer::sum) - 1);
            if (++total % SEEDS_PER_REPORT == 0) {
                progress.accept(summary());
            }
        }
        long beginNanos = System.nanoTime();
        InvariantViolation violation = runInTime(kind, seed);
        synchronized (this) {
            spentNanos.merge(kind, (System.nanoTime() - beginNanos) / kind.timeShare(), Long::sum);
            if (violation != null) {
                String message = violation.getMessage().lines().findFirst().orElse("");
                failures.add(new Failure(kind, seed, violation.invariant(), message));
                progress.accept(failures.getLast().toString());
            }
        }
        return true;
    }

    private InvariantViolation runInTime(SeedKind kind, long seed) {
        return CompletableFuture.supplyAsync(() -> kind.run(seed, nodes), SeedSearch::startThread)
                .orTimeout(MAX_SEED_TIME.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(thrown -> new InvariantViolation("no end", thrown.toString()))
                .join();
    }

    private synchronized String summary() {
        return "%d seeds from number %d on, %d failed: %s"
                .formatted(total, firstNumber, failures.size(), started);
    }
}
