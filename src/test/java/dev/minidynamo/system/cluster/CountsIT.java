package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.Medians;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the costs of an operation that do not depend on the speed of the machine: syncs of the
 * log, requests between nodes, and the bytes of these requests. Also measures how often an idle
 * node wakes up.
 */
class CountsIT {

    private static final int WRITERS = 64;
    private static final int WRITES = 200;
    private static final int VALUE_BYTES = 100;
    private static final int OPERATIONS = WRITERS * WRITES;
    private static final int IDLE_SECONDS = 10;
    private static final Pattern TIMED = Pattern.compile("^Name:\\s+node-n1\\n");
    private static final Pattern SLEPT = Pattern.compile("\\nvoluntary_ctxt_switches:\\s+(\\d+)");

    private static final Medians MEDIANS = new Medians();

    @AfterAll
    static void printMedians() {
        MEDIANS.print();
    }

    /** Repeats the measurement twice, so that the printed medians are of three runs. */
    @RepeatedTest(2)
    @Tag("thorough")
    void aWriteCostsAsLittleInFurtherRuns() throws Exception {
        aWriteCostsFewSyncsRequestsAndBytes();
    }

    @Test
    void aWriteCostsFewSyncsRequestsAndBytes() throws Exception {
        try (RealCluster cluster = RealCluster.hosted(3).flags("--ae=false").start()) {
            Counts before = counts(cluster);
            load(cluster, "PUT", "v".repeat(VALUE_BYTES));
            cluster.await(
                    "each write is in three logs",
                    () -> counts(cluster).since(before).records() >= 3 * OPERATIONS);
            Counts cost = counts(cluster).since(before);
            cost.report("write");

            // The syncs are summed over the three replicas, so 0.6 per write is 0.2 per record.
            assertThat(cost.syncs() / OPERATIONS).isLessThan(0.6);
            assertThat(cost.requests() / OPERATIONS).isLessThan(2.3);
            assertThat(cost.bytes() / OPERATIONS).isLessThan(2 * (VALUE_BYTES + 24 + 100));
            assertThat(cost.batches() / cost.requests()).isLessThan(0.8);

            Counts reading = counts(cluster);
            load(cluster, "GET", null);
            cluster.await(
                    "the reads are counted", () -> counts(cluster).since(reading).requests() > 0);
            Counts read = counts(cluster).since(reading);
            read.report("read");
            assertThat(read.records()).isLessThan(OPERATIONS / 100.0);
            assertThat(read.requests() / OPERATIONS).isLessThan(2.3);
            assertThat(read.bytes() / OPERATIONS).isLessThan(2 * (24 + 100));
        }
    }

    /**
     * Every timer wakes the threads of the scheduler and of the event loop, which costs processor
     * time.
     */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "counts in /proc")
    void anIdleNodeIsRarelyAwake() {
        try (RealCluster cluster = RealCluster.of(3).start()) {
            long pid = cluster.processOf("n1").orElseThrow().pid();
            // On a slow machine, the first measurement still includes the work of the start.
            cluster.await(
                    "n1 is awake less than 65 times a second",
                    () -> timesASecond(cluster, pid) < 65);
        }
    }

    private static double timesASecond(RealCluster cluster, long pid) {
        long before = timesAwake(pid);
        long began = System.nanoTime();
        cluster.await(
                IDLE_SECONDS + " s have passed",
                () -> System.nanoTime() - began > IDLE_SECONDS * 1_000_000_000L);
        double rate = (timesAwake(pid) - before) / ((System.nanoTime() - began) / 1e9);
        System.out.printf("FIGURE idle: awake %.0f times a second%n", rate);
        assertThat(rate).as("the threads are found, and wake for heartbeats").isPositive();
        return rate;
    }

    /** How often the threads of the event loop and of the timers have gone to sleep. */
    private static long timesAwake(long pid) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.map(CountsIT::status)
                    .filter(status -> TIMED.matcher(status).find())
                    .map(SLEPT::matcher)
                    .filter(Matcher::find)
                    .mapToLong(line -> Long.parseLong(line.group(1)))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What Linux tells of a thread; nothing if it has ended. */
    private static String status(Path thread) {
        try {
            return Files.readString(thread.resolve("status"));
        } catch (IOException e) {
            return "";
        }
    }

    /** Counters, each summed over all nodes. */
    private record Counts(
            double syncs, double records, double requests, double batches, double bytes) {

        Counts since(Counts before) {
            return new Counts(
                    syncs - before.syncs,
                    records - before.records,
                    requests - before.requests,
                    batches - before.batches,
                    bytes - before.bytes);
        }

        void report(String operation) {
            MEDIANS.add("syncs per " + operation, syncs / OPERATIONS);
            MEDIANS.add("requests between nodes per " + operation, requests / OPERATIONS);
            MEDIANS.add("batches per " + operation, batches / OPERATIONS);
            MEDIANS.add("bytes per " + operation, bytes / OPERATIONS);
        }
    }

    private static Counts counts(RealCluster cluster) {
        return new Counts(
                cluster.metric("dynamo_log_forces_total"),
                cluster.metric("dynamo_log_records_total"),
                cluster.metric("dynamo_peer_requests_total"),
                cluster.metric("dynamo_peer_batches_total"),
                cluster.metric("dynamo_peer_bytes_total"));
    }

    private static void load(RealCluster cluster, String method, String body)
            throws InterruptedException, ExecutionException {
        List<String> nodes = List.copyOf(cluster.ids());
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Void>> tasks = new ArrayList<>();
            for (int writer = 0; writer < WRITERS; writer++) {
                int number = writer;
                String url = cluster.url(nodes.get(writer % nodes.size()));
                tasks.add(() -> {
                    for (int i = 0; i < WRITES; i++) {
                        String key = "user-%019d".formatted(number * WRITES + i);
                        HttpResponse<String> answer =
                                cluster.send(method, url + "/kv/" + key, body);
                        assertThat(answer.statusCode()).isBetween(200, 204);
                    }
                    return null;
                });
            }
            for (Future<Void> done : clients.invokeAll(tasks)) {
                done.get();
            }
        }
    }
}
