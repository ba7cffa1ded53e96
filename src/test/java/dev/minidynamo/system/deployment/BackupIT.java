package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.store.storage.StoreFiller;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.KeysWrittenOnce;
import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.ParallelClients;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Backups, restores and exports from folders, as the manual says. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the manual's commands are a shell's")
class BackupIT {

    private static final int CLIENTS = 8;
    private static final int ENOUGH = 1_000;
    private static final int LATER = 20;
    private static final int DAY_SECONDS = 86_400;

    private final AtomicInteger next = new AtomicInteger();
    private volatile boolean copied;

    @Test
    void aClusterIsSetBackToItsCopiesAndAForgottenFolderBringsNothingBack() throws Exception {
        try (RealCluster cluster = RealCluster.hosted(3).start()) {
            KeysWrittenOnce before = new KeysWrittenOnce(cluster);
            write(before, () -> before.acknowledged() >= ENOUGH);
            KeysWrittenOnce meanwhile = new KeysWrittenOnce(cluster);
            CompletableFuture<Void> load =
                    CompletableFuture.runAsync(() -> write(meanwhile, () -> copied));
            cluster.await("clients write", () -> meanwhile.acknowledged() > 0);
            FolderCommands.backUp(cluster);
            copied = true;
            load.join();
            assertThat(cluster.put("n1", "key-0", "a mistake")).isEqualTo(204);

            cluster.ids().forEach(cluster::kill);
            Path file = cluster.folder().resolve("nodes.json");
            Files.writeString(file, Files.readString(file).replace("\"test\"", "\"test-2\""));
            bringBack(cluster, "n1");
            bringBack(cluster, "n2");
            assertThatThrownBy(() -> cluster.restart("n3"))
                    .hasMessageContaining("belongs to node \"n3\" of cluster \"test\"");
            bringBack(cluster, "n3");
            cluster.awaitSettled();
            before.areAllThere();
        }
    }

    @Test
    void theThreeRecipesReplaceANodesDataAndGetKeysBack() throws Exception {
        try (RealCluster cluster = RealCluster.hosted(3).start()) {
            cluster.put("n1", "user/ann?w=3", "saved");
            cluster.put("n1", "other?w=3", "saved");
            FolderCommands.typeBlock(cluster, "save");

            cluster.kill("n2");
            ManualCommands.type(cluster.folder(), "mv data/n2 n2.old");
            assertThat(
                            cluster.send(
                                            "DELETE",
                                            cluster.url("n1") + "/admin/ring/nodes/n2?dead=true",
                                            null)
                                    .body())
                    .contains("start a node with the same id and an empty data folder")
                    .doesNotContain("add another node");
            cluster.moveToAnotherPort("n2");
            for (String other : List.of("n1", "n3")) {
                cluster.kill(other);
                cluster.restart(other);
            }
            cluster.restart("n2");

            assertThat(cluster.ownCopy("n2", "user/ann")).isEqualTo("saved");

            cluster.send("DELETE", cluster.url("n1") + "/kv/user/ann", null);
            cluster.put("n1", "other", "newer");
            FolderCommands.typeBlock(cluster, "get-back");
            assertThat(cluster.get("n2", "user/ann")).isEqualTo("saved");
            assertThat(cluster.get("n2", "other")).isEqualTo("newer");
        }
    }

    @Test
    void someKeysAreRestoredWithoutASecondCluster() throws Exception {
        try (RealCluster cluster = RealCluster.hosted(3).start()) {
            List.of("user/1", "other").forEach(key -> cluster.put("n1", key + "?w=3", "good"));
            FolderCommands.backUp(cluster);
            List.of("user/1", "other").forEach(key -> cluster.put("n1", key + "?w=3", "later"));

            FolderCommands.typeBlock(cluster, "some-keys");

            assertThat(cluster.get("n2", "user/1")).isEqualTo("good");
            assertThat(cluster.get("n2", "other")).isEqualTo("later");
        }
    }

    /**
     * A clone runs as a cluster of its own for weeks, and then two of its folders are mixed with
     * one folder of the real cluster.
     */
    @Test
    void afterAWrongGuessTheManualBringsEveryKeyBack() throws Exception {
        ClusterPlan plan = RealCluster.hosted(3);
        setClocks(plan, -30);
        try (RealCluster cluster = plan.start()) {
            cluster.put("n1", "changed?w=3", "old");
            cluster.ids().forEach(cluster::kill);
            // Without its record, a copy looks like the original, as a clone of a machine does.
            ManualCommands.type(cluster.folder(), "cp -r data backup && rm backup/*/kv/origin");
            cluster.startAll();
            cluster.put("n1", "changed?w=3", "new");
            cluster.put("n1", "cart/ann?w=3", "milk");
            cluster.put("n2", "cart/ann?w=3", "tea");
            for (int key = 0; key < LATER; key++) {
                assertThat(cluster.put("n1", "later-" + key + "?w=3", "v")).isEqualTo(204);
            }
            cluster.ids().forEach(cluster::kill);
            ManualCommands.type(cluster.folder(), "mv data real && cp -r backup data");
            runTheCopyUntilItRemovesATombstone(cluster, plan);
            ManualCommands.type(cluster.folder(), "rm -r data/n1 && mv real/n1 data && rm -r real");

            cluster.startAll();
            cluster.await(
                    "n1 says where its values are",
                    () -> cluster.log("n1").contains("22 old values are set aside"));

            JsonNode persist = cluster.json("n1", "/debug/persist");
            assertThat(persist.path("set_aside_values").asInt()).isEqualTo(22);
            assertThat(cluster.log("n1")).contains(persist.path("set_aside_command").asString());
            cluster.assertHealth(
                    "n1",
                    health -> {
                        JsonNode json = JsonMapper.shared().readTree(health.body());
                        assertThat(json.path("status").asString()).as("%s", json).isEqualTo("UP");
                    });
            assertThat(cluster.get("n1", "later-0?r=3")).isNull();
            assertThat(cluster.get("n1", "changed?r=3")).isEqualTo("old");

            cluster.ids().forEach(cluster::kill);
            FolderCommands.typeBlock(cluster, "recover-export");
            cluster.startAll();
            FolderCommands.typeBlock(cluster, "recover-import");

            for (int key = 0; key < LATER; key++) {
                assertThat(cluster.get("n2", "later-" + key)).isEqualTo("v");
            }
            assertThat(cluster.get("n3", "changed")).isEqualTo("new");
            assertThat(cluster.send("GET", cluster.url("n2") + "/kv/cart/ann", null).body())
                    .contains("milk", "tea");

            ManualCommands.type(cluster.folder(), "rm -r data/n1/set-aside");
            cluster.await(
                    "the note is gone",
                    () ->
                            cluster.json("n1", "/debug/persist").path("set_aside_values").asInt()
                                    == 0);
        }
    }

    private static void runTheCopyUntilItRemovesATombstone(RealCluster cluster, ClusterPlan plan) {
        setClocks(plan, -25);
        cluster.startAll();
        String url = cluster.url("n1") + "/kv/only-in-the-copy?w=3";
        assertThat(cluster.send("DELETE", url, null).statusCode()).isEqualTo(204);
        cluster.ids().forEach(cluster::kill);
        setClocks(plan, 0);
        cluster.startAll();
        long afterTheWrites = System.currentTimeMillis() - 28_000L * DAY_SECONDS;
        // The nodes look for tombstones to remove only once a minute.
        cluster.await(
                "the copy has removed its tombstone",
                Duration.ofMinutes(3),
                () ->
                        cluster.ids().stream()
                                .allMatch(node ->
                                        FolderCommands.removalKnownTo(cluster, node)
                                                > afterTheWrites));
        cluster.ids().forEach(cluster::kill);
    }

    private static void setClocks(ClusterPlan plan, int days) {
        List.of("n1", "n2", "n3").forEach(node -> plan.clockOff(node, days * DAY_SECONDS));
    }

    /** A node needs a heap of about 200 MiB for these keys. */
    @Test
    @Tag("thorough")
    void aMillionKeysInThreeFoldersAreExportedWithHalfTheHeapOfANode(@TempDir Path folder)
            throws Exception {
        int keys = 1_000_000;
        StoreFiller.fill(folder.resolve("data/n1"), "test", "n1", keys, 10);
        ManualCommands.type(folder, "cp -r data/n1 data/n2 && cp -r data/n1 data/n3");
        Path file = folder.resolve("all.jsonl");
        Path log = folder.resolve("export.log");
        List<String> arguments =
                List.of("export", "--partial", "--data-dir=" + folder.resolve("data"), "" + file);

        RealProcess export = RealProcess.start(List.of("-Xmx100m"), arguments, Map.of(), log);
        export.handle().onExit().get(5, TimeUnit.MINUTES);

        assertThat(export.exitStatus()).as(Files.readString(log)).isZero();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (int key = 0; key < keys; key++) {
                assertThat(lines.readLine()).startsWith("{\"key\":\"user%020d\"".formatted(key));
            }
            assertThat(lines.readLine()).isNull();
        }
    }

    private void write(KeysWrittenOnce keys, BooleanSupplier over) {
        try {
            ParallelClients.inParallel(
                    CLIENTS,
                    () -> {
                        while (!over.getAsBoolean()) {
                            int key = next.getAndIncrement();
                            keys.put(keys.nodeOf(key), key);
                        }
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void bringBack(RealCluster cluster, String node) throws IOException {
        Path folder = cluster.folder().resolve("data").resolve(node);
        FileSystemUtils.deleteRecursively(folder);
        Files.move(cluster.folder().resolve("backup").resolve(node), folder);
        cluster.beginRestart(node);
    }
}
