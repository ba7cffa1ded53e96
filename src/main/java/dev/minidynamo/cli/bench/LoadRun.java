package dev.minidynamo.cli.bench;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.store.ports.Clock;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.ObjDoubleConsumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** One run of the load generator: it loads the keys, warms up, and measures. */
public final class LoadRun {

    /** The common prefix of all keys that a run stores. */
    public static final String KEY_PREFIX = "user0";

    public static final Pattern KEY = Pattern.compile("user\\d{20}");

    /**
     * The time between two reports of progress. It is long enough for the user to read the figures.
     */
    private static final long PROGRESS_INTERVAL_MILLIS = 500;

    /**
     * The highest latency that the histograms can record. Two minutes leave room for a long stall.
     */
    private static final long MAX_MICROS = 120_000_000;

    /**
     * The precision of the histograms. Three digits mean an error of 0.1%, which is far less than
     * the difference between two runs.
     */
    private static final int SIGNIFICANT_DIGITS = 3;

    /** The phases of a run. Results count only during MEASURE. */
    enum Phase {
        LOAD,
        WARM_UP,
        MEASURE,
        STOP
    }

    private final ZipfianDistribution popularity;
    final InsertedKeys inserted;
    final RequestPacer pacer;
    final BenchOptions options;
    final List<URI> targets;

    /** Whether a strict request has got a sloppy response. */
    volatile boolean sloppyDespiteStrict;

    /** The latencies of successful reads, in microseconds. */
    final Histogram reads = new ConcurrentHistogram(MAX_MICROS, SIGNIFICANT_DIGITS);

    final Histogram writes = new ConcurrentHistogram(MAX_MICROS, SIGNIFICANT_DIGITS);
    final LongAdder missing = new LongAdder();
    private final ObjDoubleConsumer<String> progress;
    private final AtomicLong toLoad = new AtomicLong();
    private final LongAdder succeeded = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final Map<String, Long> errors = new ConcurrentSkipListMap<>();
    private volatile Phase phase = Phase.LOAD;
    private volatile @Nullable CommandException refusal;

    /**
     * @param progress receives the current step and its progress, from 0 to 1, about twice a second
     */
    public LoadRun(BenchOptions options, List<URI> targets, ObjDoubleConsumer<String> progress) {
        this.options = options;
        this.targets = targets;
        this.progress = progress;
        this.popularity = new ZipfianDistribution(options.keys);
        this.inserted = new InsertedKeys(options.keys);
        this.pacer = new RequestPacer(options.rate);
    }

    Phase phase() {
        return phase;
    }

    @Nullable Long nextToLoad() {
        long key = toLoad.getAndIncrement();
        return key < options.keys ? Long.valueOf(key) : null;
    }

    /**
     * Returns a random existing key. Popular keys are more likely; in workload D, these are the
     * newest keys.
     */
    long existingKey(RandomGenerator random) {
        return options.workload == YcsbWorkload.D
                ? inserted.recent(popularity.rank(random))
                : popularity.scrambled(random);
    }

    void count(boolean wrote, long nanos, boolean missed) {
        if (phase == Phase.MEASURE) {
            long micros = Math.clamp(nanos / 1_000, 1, MAX_MICROS);
            (wrote ? writes : reads).recordValue(micros);
            missing.add(missed ? 1 : 0);
        }
    }

    void succeed() {
        succeeded.increment();
    }

    /** Counts an error by its reason. */
    void fail(String reason) {
        failed.increment();
        if (phase == Phase.MEASURE) {
            errors.merge(reason, 1L, Long::sum);
        }
    }

    /** Ends the run without a result. The first reason is reported. */
    synchronized void giveUp(int exitStatus, String reason) {
        if (refusal == null) {
            refusal =
                    new CommandException(exitStatus, reason.endsWith(".") ? reason : reason + ".");
        }
    }

    /** Runs all phases; with {@code load}, stores all keys first. */
    public BenchResult run(boolean load) throws InterruptedException {
        return run(load, () -> false).orElseThrow();
    }

    /**
     * Runs until all phases are over, or until {@code cancelled} is true. Returns the figures so
     * far, or nothing if the measurement has not begun.
     */
    public Optional<BenchResult> run(boolean load, BooleanSupplier cancelled)
            throws InterruptedException {
        targets.forEach(LoadRun::requireResolvable);
        BooleanSupplier ends = () -> refusal != null || cancelled.getAsBoolean();
        if (load) {
            load(ends);
        }
        Optional<BenchResult> result = ends.getAsBoolean() ? Optional.empty() : measure(ends);
        CommandException refused = refusal;
        if (refused != null) {
            throw refused;
        }
        return result;
    }

    private Optional<BenchResult> measure(BooleanSupplier ends) throws InterruptedException {
        long from = begin(options.warmUp.isZero() ? Phase.MEASURE : Phase.WARM_UP);
        List<LoadClient> clients = startClients();
        double seconds;
        double rise;
        try {
            if (phase == Phase.WARM_UP) {
                double _ = reportProgress("warming up", options.warmUp, ends);
                if (ends.getAsBoolean()) {
                    return Optional.empty();
                }
                from = begin(Phase.MEASURE);
            }
            rise = reportProgress("measuring", options.duration, ends);
            seconds = (System.nanoTime() - from) / 1e9;
            long late = clients.stream().filter(LoadClient::isLate).count();
            if (late > 0) {
                errors.put("no answer by the end of the run", late);
            }
        } finally {
            stop(clients);
        }
        return Optional.of(BenchResult.of(this, errors, seconds, rise));
    }

    private void stop(List<LoadClient> clients) throws InterruptedException {
        phase = Phase.STOP;
        for (LoadClient client : clients) {
            do { // repeated, because a new connection may have opened meanwhile
                client.abortRequest();
            } while (!client.join(Duration.ofMillis(50)));
        }
    }

    /**
     * Restarts the schedule of the requests and begins a phase. Returns the {@link System#nanoTime}
     * of its beginning.
     */
    private long begin(Phase next) {
        pacer.start();
        phase = next;
        return System.nanoTime();
    }

    private static void requireResolvable(URI target) {
        if (new InetSocketAddress(target.getHost(), 0).isUnresolved()) {
            throw new CommandException(
                    CommandException.UNAVAILABLE, "the host of " + target + " is unknown.");
        }
    }

    private void load(BooleanSupplier ends) throws InterruptedException {
        List<LoadClient> clients = startClients();
        try {
            for (LoadClient client : clients) {
                while (!ends.getAsBoolean()
                        && !client.join(Duration.ofMillis(PROGRESS_INTERVAL_MILLIS))) {
                    String text =
                            "loading    %,d of %,d keys, %,d errors"
                                    .formatted(succeeded.sum(), options.keys, failed.sum());
                    progress.accept(text, (double) succeeded.sum() / options.keys);
                }
            }
        } finally {
            stop(clients);
        }
    }

    private List<LoadClient> startClients() {
        List<LoadClient> clients = new ArrayList<>();
        for (int i = 0; i < options.connections; i++) {
            clients.add(new LoadClient(this, i));
        }
        clients.forEach(LoadClient::start);
        return clients;
    }

    /**
     * Reports progress until {@code time} has passed, or the run ends. Returns the throughput of
     * the second half of this time, divided by the throughput of the first half.
     */
    private double reportProgress(String label, Duration time, BooleanSupplier ends)
            throws InterruptedException {
        long from = System.nanoTime();
        long before = succeeded.sum();
        long beforeFailed = failed.sum();
        long millis = time.toMillis();
        long passed = 0;
        double firstHalfRate = 0;
        double rate = 0;
        while (passed < millis && !ends.getAsBoolean()) {
            boolean firstHalf = passed < millis / 2;
            Thread.sleep(
                    Math.min((firstHalf ? millis / 2 : millis) - passed, PROGRESS_INTERVAL_MILLIS));
            passed = (System.nanoTime() - from) / Clock.NANOS_PER_MILLI;
            double seconds = passed / 1e3;
            rate = (succeeded.sum() - before) / seconds;
            firstHalfRate = firstHalf ? rate : firstHalfRate;
            String text =
                    "%-10s %3.0f of %d s   %,10.0f op/s   %,d errors"
                            .formatted(
                                    label,
                                    seconds,
                                    time.toSeconds(),
                                    rate,
                                    failed.sum() - beforeFailed);
            progress.accept(text, (double) passed / millis);
        }
        return (2 * rate - firstHalfRate) / firstHalfRate;
    }

    public boolean wasSloppyDespiteStrict() {
        return sloppyDespiteStrict;
    }
}
