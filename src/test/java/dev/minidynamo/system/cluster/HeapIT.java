package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.ParallelClients;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** P9 and P12: what a node does when its heap has no room for more. */
class HeapIT {

    private static final int CLIENTS = 16;
    private static final int MAX_UNANSWERED = 5;
    private static final int OUT_OF_MEMORY = 3;
    private static final int SMALL_VALUES = 2_000;

    /** Keys stay in memory, values do not; so long keys fill a small heap soon. */
    private static String key(int i) {
        return "k".repeat(1_000) + i;
    }

    @Test
    void aNodeTakesNoMoreKeysThanItsHeapHasRoomForAndStartsWithThemAgain()
            throws InterruptedException {
        try (RealCluster cluster = RealCluster.of(1).jvmFlags("-Xmx64m").start()) {
            Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
            AtomicInteger next = new AtomicInteger();
            ParallelClients.inParallel(
                    CLIENTS,
                    () -> {
                        int i = next.getAndIncrement();
                        while (cluster.put("n1", key(i), "v" + i) == 204) {
                            acknowledged.add(i);
                            i = next.getAndIncrement();
                        }
                    });
            assertThat(acknowledged).hasSizeGreaterThan(1_000);
            HttpResponse<String> refused =
                    cluster.send("PUT", cluster.url("n1") + "/kv/" + key(-1), "v");
            assertThat(refused.statusCode()).isEqualTo(507);
            assertThat(refused.body()).contains("the setting heap");
            cluster.await(
                    "the refusals are logged",
                    () ->
                            cluster.log("n1").contains("This node refuses new keys")
                                    && cluster.log("n1").contains("disk space (507): "));
            String health = cluster.url("n1") + "/health";
            cluster.await(
                    "the next check of the node's health finds it",
                    () ->
                            cluster.send("GET", health, null)
                                    .body()
                                    .startsWith("ok, but the memory"));
            cluster.assertHealth(
                    "n1",
                    answer -> assertThat(answer.body()).contains("\"keyMemoryBytes\"", "\"DOWN\""));

            cluster.kill("n1");
            cluster.restart("n1");
            int first = acknowledged.remove();
            assertThat(cluster.put("n1", key(first), "next")).isEqualTo(204);
            assertThat(cluster.get("n1", key(first))).isEqualTo("next");
            assertHolds(cluster, acknowledged);
        }
    }

    @Test
    void manyReadsOfALargeValueAtOnceEndNoNode() throws IOException {
        // Two nodes own the key, so the third one gets the value through the network.
        try (RealCluster cluster =
                RealCluster.of(3).quorum(2, 2, 2).jvmFlags("-XX:+ExitOnOutOfMemoryError").start()) {
            String value = "x".repeat(1 << 20);
            assertThat(cluster.put("n1", "large", value)).isEqualTo(204);
            for (String node : cluster.ids()) {
                assertThat(statusesOfABurst(cluster.port(node))).contains(200).isSubsetOf(200, 503);
            }
            for (String node : cluster.ids()) {
                cluster.await(
                        "the value is served",
                        () ->
                                cluster.send("GET", cluster.url(node) + "/kv/large", null)
                                        .body()
                                        .equals(value));
            }
        }
    }

    private static Set<Integer> statusesOfABurst(int port) throws IOException {
        List<RawHttp.Kept> clients = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            clients.add(new RawHttp.Kept(port));
        }
        for (RawHttp.Kept client : clients) {
            // On a busy machine, all reads would exceed the default timeout.
            client.send("GET /kv/large?timeout=10000 HTTP/1.1\r\nHost: localhost\r\n\r\n");
        }
        Set<Integer> statuses = new TreeSet<>();
        for (RawHttp.Kept client : clients) {
            try (client) {
                statuses.add(client.answer().status());
            }
        }
        return statuses;
    }

    @Test
    void connectionsThatAreUsedAgainFitIntoTheHeap() throws IOException {
        List<RawHttp.Kept> clients = new ArrayList<>();
        try (RealCluster cluster =
                RealCluster.of(1).jvmFlags("-Xmx48m", "-XX:+ExitOnOutOfMemoryError").start()) {
            for (int i = 0; i < 300; i++) {
                RawHttp.Kept client = new RawHttp.Kept(cluster.port("n1"));
                clients.add(client);
                for (int request = 0; request < 3; request++) {
                    client.send("GET /kv/missing HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n");
                    assertThat(client.answer().status()).isEqualTo(404);
                }
            }
        } finally {
            for (RawHttp.Kept client : clients) {
                client.close();
            }
        }
    }

    @Test
    void aNodeWhoseHeapIsExhaustedEndsAndHoldsWhatItAcknowledgedAfterwards()
            throws InterruptedException {
        ClusterPlan plan =
                RealCluster.of(1)
                        .environment("DYNAMO_MAX_VALUE_BYTES", "7340032")
                        .jvmFlags("-Xmx40m", "-XX:+ExitOnOutOfMemoryError");
        try (RealCluster cluster = plan.start()) {
            Queue<Integer> acknowledged = fill(cluster);
            assertThat(cluster.process("n1").exitStatus()).isEqualTo(OUT_OF_MEMORY);
            assertThat(cluster.log("n1")).contains("java.lang.OutOfMemoryError");
            assertThat(acknowledged).hasSizeGreaterThan(1_000);

            plan.jvmFlags("-Xmx256m");
            cluster.restart("n1");
            assertHolds(cluster, acknowledged);
        }
    }

    private static void assertHolds(RealCluster cluster, Queue<Integer> acknowledged)
            throws InterruptedException {
        ParallelClients.inParallel(
                CLIENTS,
                () -> {
                    for (Integer i = acknowledged.poll(); i != null; i = acknowledged.poll()) {
                        assertThat(cluster.get("n1", key(i))).isEqualTo("v" + i);
                    }
                });
        assertThat(acknowledged).isEmpty();
    }

    /**
     * Writes small values and then large ones, until the node has ended or has stopped answering.
     * Returns the numbers of the small values that it has acknowledged.
     */
    private static Queue<Integer> fill(RealCluster cluster) throws InterruptedException {
        Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
        AtomicInteger next = new AtomicInteger();
        String large = "v".repeat(7 << 20);
        ParallelClients.inParallel(
                CLIENTS,
                () -> {
                    int unanswered = 0;
                    while (cluster.alive("n1") && unanswered < MAX_UNANSWERED) {
                        int i = next.getAndIncrement();
                        boolean small = i < SMALL_VALUES;
                        try {
                            if (cluster.put("n1", key(i), small ? "v" + i : large) == 204
                                    && small) {
                                acknowledged.add(i);
                            }
                        } catch (UncheckedIOException e) {
                            unanswered++;
                        }
                    }
                });
        return acknowledged;
    }
}
