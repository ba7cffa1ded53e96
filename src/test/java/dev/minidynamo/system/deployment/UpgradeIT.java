package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.BuildVersion;
import dev.minidynamo.store.storage.state.ClusterIdFile;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.KeysWrittenOnce;
import dev.minidynamo.system.support.ParallelClients;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.ReleasedJar;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes of the last release are replaced by today's one by one, while clients write. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the released version is built by a shell")
class UpgradeIT {

    private static final int CLIENTS = 4;
    private static final long REST_NANOS = 20_000_000;
    private static final int WRITTEN_BEFORE = 500;
    private static final int WRITTEN_BETWEEN = 200;
    private static final String CONTEXT = "Dynamo-Context";
    private static final String HINTS = "dynamo_hints";

    private volatile String away = "";
    private volatile boolean over;

    @Test
    void aClusterIsUpgradedNodeByNodeAndLosesNothing() throws Exception {
        ClusterPlan plan = RealCluster.of(3).jar(ReleasedJar.get());
        try (RealCluster cluster = plan.flags("--mode=strict").start()) {
            cluster.upgradeAtNextStart();
            KeysWrittenOnce keys = restartEachNodeUnderLoad(cluster);

            cluster.ids().forEach(cluster::kill);
            cluster.startAll();
            keys.areAllThere();
        }
    }

    @Test
    void aDashboardOfTheLastReleaseRestartsItsNodesFromTheNewJar(@TempDir Path folder)
            throws Exception {
        Path jar = Files.copy(ReleasedJar.get(), folder.resolve("mini-dynamo.jar"));
        ClusterPlan plan = RealCluster.of(3).jar(jar);
        try (RealCluster cluster = plan.flags("--mode=strict").startWithDashboard()) {
            Path next = Files.copy(RealProcess.jar(), folder.resolve("next.jar"));
            Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);

            restartEachNodeUnderLoad(cluster);
        }
    }

    private KeysWrittenOnce restartEachNodeUnderLoad(RealCluster cluster) throws Exception {
        String today = BuildVersion.ofThisProgram().number();
        Path data = cluster.folder().resolve("data");
        byte[] id = Files.readAllBytes(data.resolve("n1").resolve(ClusterIdFile.NAME));
        KeysWrittenOnce keys = new KeysWrittenOnce(cluster);
        Set<String> failed = new ConcurrentSkipListSet<>();
        AtomicInteger next = new AtomicInteger();
        CompletableFuture<Void> load =
                CompletableFuture.runAsync(
                        () -> write(keys, next, failed), Thread::startVirtualThread);
        awaitMore(cluster, keys, WRITTEN_BEFORE);
        for (String node : cluster.ids()) {
            assertThat(version(cluster, node)).isNotEqualTo(today);
            away = node;
            cluster.beginRestart(node);
            cluster.awaitReady(node);
            away = "";
            assertThat(version(cluster, node)).isEqualTo(today);
            command(
                    cluster,
                    RealProcess.jar(),
                    "status",
                    "--wait=60",
                    "--url=" + cluster.url("n3"));
            awaitMore(cluster, keys, WRITTEN_BETWEEN);
        }
        over = true;
        load.join();
        assertThat(failed).as("refused by nodes that ran").isEmpty();
        keys.areAllThere();

        for (String node : cluster.ids()) {
            assertThat(data.resolve(node).resolve(ClusterIdFile.NAME)).hasBinaryContent(id);
        }
        return keys;
    }

    private static String version(RealCluster cluster, String node) {
        return cluster.json(node, "/debug/status").path("version").asString();
    }

    @Test
    void nodesOfTheLastReleaseWorkInOneClusterWithNewOnes() throws Exception {
        Path released = ReleasedJar.get();
        try (RealCluster cluster = RealCluster.of(3).jar(released).start()) {
            write(cluster, "n1", "cart/ann", "milk");
            write(cluster, "n2", "cart/ann", "bread");
            write(cluster, "n3", "plain", "exported");
            String beforeTheUpgrade = context(cluster, "n1");
            String export = command(cluster, released, "export", "--url=" + cluster.url("n1"));
            ContendedCounter counter = new ContendedCounter(cluster);
            counter.incrementAtAllNodes();

            cluster.upgrade("n1");
            counter.incrementAtAllNodes();
            write(cluster, "n1", "cart/ann", "cake", CONTEXT, beforeTheUpgrade);
            assertThat(cart(cluster, "n2")).isEqualTo("cake");
            eachReplacesWhatTheOtherHasRead(cluster, "n1", "n2");
            eachReplacesWhatTheOtherHasRead(cluster, "n2", "n1");
            manyKeysPassBothVersions(cluster, released);
            rangesAreListedBesideOlderNodes(cluster);

            anOlderNodeIsWatched(cluster);
            hintsArrive(cluster, "n1", "n3");
            hintsArrive(cluster, "n2", "n1");

            cluster.upgrade("n2");
            eachReplacesWhatTheOtherHasRead(cluster, "n3", "n2");
            counter.incrementAtAllNodes();
            assertThat(listRange(cluster, "reverse=true"))
                    .containsSubsequence("n1/152", "n1/151", "n1/150");
            cluster.upgrade("n3");
            assertThat(listRange(cluster, "reverse=true&r=3"))
                    .containsSubsequence("n1/152", "n1/151", "n1/150");
            assertThat(cart(cluster, "n3")).isEqualTo("merged by n2");
            assertThat(cluster.get("n3", "plain")).isEqualTo("through n3");
            conditionsWorkAtEveryNode(cluster);
            counter.incrementAtAllNodes();

            Path file = Files.writeString(cluster.folder().resolve("export.jsonl"), export);
            command(cluster, RealProcess.jar(), "import", "--url=" + cluster.url("n1"), "" + file);
            assertThat(cluster.get("n2", "plain")).isEqualTo("exported");
            assertThat(cart(cluster, "n2")).contains("milk", "bread");
        }
    }

    private static void conditionsWorkAtEveryNode(RealCluster cluster) {
        for (String node : cluster.ids()) {
            write(cluster, node, "seat-" + node + "?timeout=9000", "ann", "If-None-Match", "*");
            assertThat(book(cluster, "n1", "seat-" + node).statusCode()).isEqualTo(412);
        }
    }

    private static HttpResponse<String> book(RealCluster cluster, String node, String key) {
        return cluster.send("PUT", cluster.url(node) + "/kv/" + key, "bob", "If-None-Match", "*");
    }

    /** n1 is new, and n2 is old. Today's commands use both, and the old export uses n1. */
    private static void manyKeysPassBothVersions(RealCluster cluster, Path released)
            throws IOException {
        StringBuilder all = new StringBuilder();
        for (String node : List.of("n1", "n2")) {
            String lines =
                    IntStream.range(100, 200)
                            .mapToObj(i ->
                                    "{\"key\":\"many/%s/%d\",\"value\":\"v\"}\n".formatted(node, i))
                            .collect(Collectors.joining());
            Path file = Files.writeString(cluster.folder().resolve("many.jsonl"), lines);
            command(cluster, RealProcess.jar(), "import", "--url=" + cluster.url(node), "" + file);
            all.append(lines);
        }
        assertThat(
                        List.of(
                                export(cluster, RealProcess.jar(), "n1"),
                                export(cluster, RealProcess.jar(), "n2"),
                                export(cluster, released, "n1")))
                .containsOnly(all.toString());

        // So many keys let n1 send its largest batches to the old nodes.
        String bulk =
                IntStream.range(10_000, 22_000)
                        .mapToObj("{\"key\":\"bulk/%d\",\"value\":\"v\"}\n"::formatted)
                        .collect(Collectors.joining());
        Path file = Files.writeString(cluster.folder().resolve("bulk.jsonl"), bulk);
        String n1 = "--url=" + cluster.url("n1");
        command(cluster, RealProcess.jar(), "import", n1, "" + file);
        assertThat(command(cluster, RealProcess.jar(), "export", "--prefix=bulk/", n1))
                .isEqualTo(bulk);
    }

    private static void rangesAreListedBesideOlderNodes(RealCluster cluster) {
        assertThat(listRange(cluster, "r=3&limit=3"))
                .containsSubsequence("n1/150", "n1/151", "n1/152", "\"cursor\":null")
                .doesNotContain("n1/149", "n1/153");
        assertThat(listRange(cluster, "complete=true")).contains("n1/152", "\"unheard\":[]");
        assertThat(listRange(cluster, "reverse=true&r=3"))
                .containsSubsequence("n1/152", "n1/151", "n1/150");
    }

    private static void anOlderNodeIsWatched(RealCluster cluster) {
        RealProcess watch =
                RealProcess.startFast(
                        ClusterPlan.JVM_FLAGS,
                        List.of("get", "watched", "--watch", "--url=" + cluster.url("n2")),
                        Map.of(),
                        cluster.folder().resolve("watch.log"));
        try {
            for (String value : List.of("first", "second")) {
                write(cluster, "n1", "watched", value);
                cluster.await(
                        "the command prints " + value, () -> cluster.log("watch").contains(value));
            }
        } finally {
            watch.terminate();
        }
    }

    /** Lists three keys through n1. */
    private static String listRange(RealCluster cluster, String parameters) {
        String url = cluster.url("n1") + "/kv?start=many/n1/150&end=many/n1/153&" + parameters;

        return cluster.send("GET", url, null).body();
    }

    private static String export(RealCluster cluster, Path jar, String node) throws IOException {
        return command(cluster, jar, "export", "--prefix=many/", "--url=" + cluster.url(node));
    }

    /** Both nodes add to the cart; then one replaces the values that the other has returned. */
    private static void eachReplacesWhatTheOtherHasRead(
            RealCluster cluster, String reader, String writer) {
        write(cluster, reader, "cart/ann", "tea");
        write(cluster, writer, "cart/ann", "jam");
        assertThat(cart(cluster, reader)).contains("tea", "jam");
        String merged = "merged by " + writer;
        write(cluster, writer, "cart/ann", merged, CONTEXT, context(cluster, reader));
        write(cluster, reader, "plain?mode=strict", "through " + reader);
        for (String node : cluster.ids()) {
            assertThat(cart(cluster, node)).isEqualTo(merged);
            assertThat(cluster.get(node, "plain?mode=strict")).isEqualTo("through " + reader);
        }
    }

    private static void hintsArrive(RealCluster cluster, String keeper, String dead) {
        cluster.kill(dead);
        cluster.awaitDown(keeper, dead);
        write(cluster, keeper, "cart/of-" + dead, "missed");
        write(cluster, keeper, "missed-by-" + dead, "v");
        cluster.await("a hint is kept", () -> cluster.metric(HINTS) > 0);
        cluster.restart(dead);
        assertThat(cluster.ownCopy(dead, "missed-by-" + dead)).isEqualTo("v");
        assertThat(cluster.get(dead, "cart/of-" + dead + "?r=3")).isEqualTo("missed");
    }

    private static void write(
            RealCluster cluster, String node, String key, String value, String... headers) {
        HttpResponse<String> answer =
                cluster.send("PUT", cluster.url(node) + "/kv/" + key, value, headers);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
    }

    private static String context(RealCluster cluster, String node) {
        String url = cluster.url(node) + "/kv/cart/ann";
        return cluster.send("GET", url, null).headers().firstValue(CONTEXT).orElseThrow();
    }

    /** Runs a command for clients, and returns the lines of JSON that it prints. */
    private static String command(RealCluster cluster, Path jar, String... arguments)
            throws IOException {
        Path log = Files.createTempFile(cluster.folder(), "command", ".txt");
        List<String> program =
                jar.equals(RealProcess.jar())
                        ? RealProcess.unpacked()
                        : List.of("-jar", jar.toString());
        RealProcess process =
                RealProcess.start(
                        ClusterPlan.JVM_FLAGS, program, List.of(arguments), Map.of(), log);
        assertThat(process.exitStatus()).as(Files.readString(log)).isZero();
        return Files.readAllLines(log).stream()
                .filter(line -> line.startsWith("{"))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String cart(RealCluster cluster, String node) {
        return cluster.send("GET", cluster.url(node) + "/kv/cart/ann", null).body();
    }

    private static void awaitMore(RealCluster cluster, KeysWrittenOnce keys, int more) {
        int enough = keys.acknowledged() + more;
        cluster.await(more + " more writes", () -> keys.acknowledged() >= enough);
    }

    private void write(KeysWrittenOnce keys, AtomicInteger next, Set<String> failed) {
        try {
            ParallelClients.inParallel(
                    CLIENTS,
                    () -> {
                        while (!over) {
                            writeOne(keys, next.getAndIncrement(), failed);
                            LockSupport.parkNanos(REST_NANOS);
                        }
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A write may fail only if its node was being replaced when the write began or ended. */
    private void writeOne(KeysWrittenOnce keys, int key, Set<String> failed) {
        String node = keys.nodeOf(key);
        boolean wasAway = node.equals(away);
        Optional<HttpResponse<String>> answer =
                key % 2 == 0 ? keys.send(node, key) : keys.send(node, key, "If-None-Match", "*");
        boolean taken = answer.isPresent() && answer.get().statusCode() == 204;
        if (!taken && !wasAway && !node.equals(away)) {
            failed.add(
                    "%s, key-%d: %s"
                            .formatted(
                                    node, key, answer.map(HttpResponse::body).orElse("no answer")));
        }
    }
}
