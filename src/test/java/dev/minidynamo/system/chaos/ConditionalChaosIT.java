package dev.minidynamo.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import tools.jackson.databind.JsonNode;

import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients append ids to one value with {@code If-Match}, while five processes are killed, paused
 * and split. Each fault affects one owner of the key and one other node, and the remaining three
 * must go on accepting appends.
 *
 * <p>By default, each kind of fault occurs once. {@code -Ddynamo.chaos.seconds=N} repeats the
 * faults for that long, and {@code -Ddynamo.chaos.seed=N} chooses other nodes.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "nodes are paused by SIGSTOP")
class ConditionalChaosIT {

    private static final long SEED = Long.getLong("dynamo.chaos.seed", 1);
    private static final long SECONDS = Long.getLong("dynamo.chaos.seconds", 0);

    /**
     * The path of the contended key. The timeout is long, because on a busy machine, newly started
     * nodes need more than the default for competing writes.
     */
    private static final String TARGET = "/kv/log?mode=strict&timeout=8000";

    private static final int APPENDS_PER_PHASE = 15;

    /**
     * A run ends when the value has this length, so that it never reaches the size limit of 1 MiB.
     */
    private static final int MAX_VALUE_CHARS = 900_000;

    private final Random random = new Random(SEED);
    private final AtomicInteger nextId = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final Set<String> indeterminate = ConcurrentHashMap.newKeySet();
    private final List<Future<?>> clients = new ArrayList<>();
    private volatile String longestRead = "";
    private volatile boolean over;

    @Test
    @DisplayName("P18: each acknowledged append is stored once, and no refused one is")
    void eachAcknowledgedAppendIsStoredOnceAndNoRefusedOneIs() throws Exception {
        try (RealCluster cluster = RealCluster.of(5).start()) {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (String node : cluster.ids()) {
                    clients.add(threads.submit(() -> appendUntilOver(cluster, node)));
                    clients.add(threads.submit(() -> appendUntilOver(cluster, node)));
                }
                try {
                    disturb(cluster);
                } finally {
                    over = true;
                    System.out.printf(
                            "chaos: %d appends acknowledged, %d refused, %d indeterminate%n",
                            acknowledged.size(), refused.size(), indeterminate.size());
                }
            }
            for (Future<?> client : clients) {
                client.get();
            }
            // No earlier write can take effect after this one.
            cluster.await("a last append", () -> append(cluster, "n1"));
            String value = cluster.get("n2", "log?mode=strict&timeout=9000");
            recordRead(value);
            check(List.of(value.split(" ")));
        }
    }

    private void check(List<String> ids) {
        Set<String> stored = new HashSet<>(ids);
        System.out.println("chaos: " + ids.size() + " appends stored");
        assertThat(ids).doesNotHaveDuplicates();
        assertThat(acknowledged).filteredOn(id -> !stored.contains(id)).as("lost").isEmpty();
        assertThat(refused)
                .isNotEmpty()
                .filteredOn(stored::contains)
                .as("refused, but stored")
                .isEmpty();
    }

    // ---- the faults

    private void disturb(RealCluster cluster) throws Exception {
        awaitAppends(cluster, "at the start");
        List<String> owners =
                cluster.json("n1", TARGET + "&explain=true")
                        .path("primaries")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        do {
            List<String> killed = ownerAndOtherNode(cluster, owners);
            killed.forEach(cluster::kill);
            awaitAppends(cluster, "without " + killed);
            killed.forEach(cluster::restart);
            awaitAppends(cluster, "after the restart of " + killed);

            List<String> paused = ownerAndOtherNode(cluster, owners);
            paused.forEach(cluster::pause);
            awaitAppends(cluster, "during the pause of " + paused);
            paused.forEach(cluster::resume);
            awaitAppends(cluster, "after the pause of " + paused);

            List<String> minority = ownerAndOtherNode(cluster, owners);
            cutOff(cluster, minority);
            awaitAppends(cluster, "while " + minority + " are cut off");
            cluster.ids()
                    .forEach(id -> cluster.send("DELETE", cluster.url(id) + "/admin/links", null));
            awaitAppends(cluster, "after the split");
        } while (System.nanoTime() < end && longestRead.length() < MAX_VALUE_CHARS);
    }

    private List<String> ownerAndOtherNode(RealCluster cluster, List<String> owners) {
        List<String> others = cluster.ids().stream().filter(id -> !owners.contains(id)).toList();
        return List.of(
                owners.get(random.nextInt(owners.size())),
                others.get(random.nextInt(others.size())));
    }

    private static void cutOff(RealCluster cluster, List<String> minority) {
        for (String node : cluster.ids()) {
            for (String peer : cluster.ids()) {
                if (minority.contains(node) != minority.contains(peer)) {
                    String fault =
                            "{\"peer\":\"%s\",\"drop\":true,\"seconds\":600}".formatted(peer);
                    HttpResponse<String> answer =
                            cluster.send(
                                    "POST",
                                    cluster.url(node) + "/admin/links",
                                    fault,
                                    "Content-Type",
                                    "application/json");
                    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
                }
            }
        }
    }

    private void awaitAppends(RealCluster cluster, String when) throws Exception {
        int enough = acknowledged.size() + APPENDS_PER_PHASE;
        cluster.await(
                "appends succeed " + when,
                () -> acknowledged.size() >= enough || clients.stream().anyMatch(Future::isDone));
        for (Future<?> client : clients) {
            if (client.isDone()) {
                client.get(); // throws the client's failure
            }
        }
    }

    // ---- the clients

    private void appendUntilOver(RealCluster cluster, String node) {
        while (!over) {
            if (!append(cluster, node)) {
                ChaosIT.rest(200); // leaves processor time for the nodes that start
            }
        }
    }

    /** Tries once to append a new id, and returns whether that was acknowledged. */
    private boolean append(RealCluster cluster, String node) {
        String url = cluster.url(node) + TARGET;
        HttpResponse<String> read;
        try {
            read = cluster.send("GET", url, null);
        } catch (UncheckedIOException noAnswer) {
            return false;
        }
        assertThat(read.statusCode()).as(read.body()).isIn(200, 404, 503);
        if (read.statusCode() == 503) {
            return false;
        }
        boolean found = read.statusCode() == 200;
        String before = found ? read.body() : "";
        recordRead(before);
        String id = Integer.toString(nextId.getAndIncrement());
        try {
            HttpResponse<String> write =
                    cluster.send(
                            "PUT",
                            url,
                            before + id + " ",
                            found ? "If-Match" : "If-None-Match",
                            found ? read.headers().firstValue("ETag").orElseThrow() : "*");
            idsWithOutcomeOf(write).add(id);
        } catch (UncheckedIOException noAnswer) {
            indeterminate.add(id);
        }
        return acknowledged.contains(id);
    }

    private Set<String> idsWithOutcomeOf(HttpResponse<String> write) {
        return switch (write.statusCode()) {
            case 204 -> acknowledged;
            case 412 -> refused;
            case 503 -> write.body().contains("\"outcome\":\"rejected\"") ? refused : indeterminate;
            default -> throw new AssertionError(write.body());
        };
    }

    /** Checks that, of any two values that are read, one is a prefix of the other. */
    private synchronized void recordRead(String value) {
        if (value.startsWith(longestRead)) {
            longestRead = value;
        } else {
            assertThat(longestRead).startsWith(value);
        }
    }
}
