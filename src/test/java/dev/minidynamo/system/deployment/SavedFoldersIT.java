package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.SetAsideFolder;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.StandaloneSegment;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.ReleasedJar;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.spi.ToolProvider;

/** The data folders of every format, as nodes of earlier releases have written them, open whole. */
class SavedFoldersIT {

    private static final Path SAVED = Path.of("src/test/resources/golden/folders");

    /** The folders have the keys that {@link #saveTheFoldersOfTheLastRelease} writes. */
    @ParameterizedTest
    @CsvSource({
        // commit, has carts, has conditional writes, values set aside
        "2a4f5c6,  false, false, 0",
        "594dc67,  true,  false, 0",
        "f78f614b, true,  false, 0",
        "5574bf33, true,  false, 0",
        "219a0981, true,  false, 0",
        "b40ac37f, true,  false, 0",
        "516244f4, true,  true,  1",
        "6aaba1fb, true,  true,  1",
        "2ba802d0, true,  true,  1",
        "06522923, true,  true,  1",
        "04f608b8, true,  true,  1"
    })
    void theFoldersOpenWhole(
            String commit, boolean carts, boolean conditions, int setAside, @TempDir Path copy)
            throws IOException {
        String archive = "--file=" + SAVED.resolve(commit + ".zip");
        List<String> cart = carts ? List.of("milk", "bread") : List.of("bread");

        jar("--extract", archive, "-C", copy.toString());
        assertThat(export(copy, "--data-dir=" + copy))
                .contains(cart)
                .contains("\"missed\"")
                .doesNotContain("\"deleted\"")
                .matches(keys -> keys.contains("\"seat\"") == conditions, "has the seat");

        // With the hints of n1, the folder of n3 alone must give the writes that n3 has missed.
        FileSystemUtils.copyRecursively(copy.resolve("n1/hints"), copy.resolve("n3/hints"));
        assertThat(export(copy, "--data-dir=" + copy.resolve("n3")))
                .contains("\"missed\"")
                .doesNotContain("\"deleted\"");

        ClusterPlan plan = carts ? RealCluster.hosted(3) : RealCluster.hosted(3).withoutSiblings();
        plan.data((node, folder) ->
                jar("--extract", archive, "-C", folder.getParent().toString(), node));
        try (RealCluster cluster = plan.start()) {
            // The saved hints are too old to be delivered, so this waits for anti-entropy.
            cluster.await(
                    "n3 has what it has missed",
                    () ->
                            "v".equals(cluster.ownCopy("n3", "missed"))
                                    && cluster.ownCopy("n3", "deleted") == null);
            for (String node : cluster.ids()) {
                assertThat(cluster.ownCopy(node, "missed")).isEqualTo("v");
                assertThat(cluster.ownCopy(node, "deleted")).isNull();
                assertThat(cluster.send("GET", cluster.url(node) + "/kv/cart/ann", null).body())
                        .contains(cart);
                // A node that had dropped its log could have got the same keys from the others.
                assertThat(persist(cluster, node).at("/start/recovery/records").asInt())
                        .isPositive();
            }
            assertThat(persist(cluster, "n1").path("set_aside_values").asInt()).isEqualTo(setAside);
            if (conditions) {
                assertThat(cluster.json("n3", "/debug/ring").path("epoch").asInt()).isPositive();
                assertThat(book(cluster, "n3", "seat")).isEqualTo(412);
                assertThat(book(cluster, "n3", "proposed")).isEqualTo(412);
            }
        }
    }

    /**
     * Leaves an archive in {@code target/released}, which belongs into {@link #SAVED} if the
     * release has a new format. The ring has changed, n1 has hints for n3 and a value set aside,
     * and n2 has a snapshot and the proposal of an unfinished conditional write.
     */
    @Test
    @Tag("thorough")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the released version is built by a shell")
    void saveTheFoldersOfTheLastRelease() throws Exception {
        try (RealCluster cluster = RealCluster.of(3).jar(ReleasedJar.get()).start()) {
            cluster.join("n4");
            cluster.leave("n4", "n1");
            cluster.awaitGone("n4");
            cluster.awaitSettled();
            assertThat(cluster.put("n1", "cart/ann?w=3&timeout=9000", "milk")).isEqualTo(204);
            assertThat(cluster.put("n2", "cart/ann?w=3&timeout=9000", "bread")).isEqualTo(204);
            assertThat(cluster.put("n1", "deleted?w=3&timeout=9000", "v")).isEqualTo(204);
            assertThat(book(cluster, "n1", "seat")).isEqualTo(204);
            assertThat(cluster.send("POST", cluster.url("n2") + "/admin/snapshot", "").statusCode())
                    .isEqualTo(200);
            cluster.kill("n3");
            cluster.awaitDown("n1", "n3");
            assertThat(cluster.put("n1", "missed", "v")).isEqualTo(204);
            assertThat(cluster.send("DELETE", cluster.url("n1") + "/kv/deleted", null).statusCode())
                    .isEqualTo(204);
            cluster.await("the hints are kept", () -> cluster.metric("dynamo_hints") >= 2);
            killDuringAConditionalWrite(cluster);

            Path data = cluster.folder().resolve("data");
            setAsideOneValue(data.resolve("n1"));
            Path archive =
                    Files.createDirectories(ReleasedJar.FOLDER)
                            .resolve(ReleasedJar.COMMIT + ".zip");
            // The reserves are large, and have no data.
            ManualCommands.type(data, "rm -r n4 && rm n?/kv/reserve");
            jar("--create", "--no-manifest", "--file=" + archive, "-C", data.toString(), ".");
        }
    }

    private static void killDuringAConditionalWrite(RealCluster cluster) {
        String slow = "{\"peer\":\"n1\",\"delayMillis\":1500,\"seconds\":60}";
        assertThat(
                        cluster.send(
                                        "POST",
                                        cluster.url("n2") + "/admin/links",
                                        slow,
                                        "Content-Type",
                                        "application/json")
                                .statusCode())
                .isEqualTo(200);
        int before = persist(cluster, "n2").path("hidden_keys").asInt();
        CompletableFuture<Integer> write =
                CompletableFuture.supplyAsync(() -> book(cluster, "n1", "proposed"));
        cluster.await(
                "n2 has the ballot and the proposal",
                () -> persist(cluster, "n2").path("hidden_keys").asInt() == before + 2);
        cluster.kill("n2");
        cluster.kill("n1");
        assertThat(write.exceptionally(_ -> 0).join()).isNotEqualTo(204);
    }

    private static void setAsideOneValue(Path folder) throws IOException {
        Cell cell =
                new Cell.Live(
                        new Version(1, new NodeId("n1"), 1), new byte[1], "text/plain", Cell.NEVER);
        try (FileDisk disk = FileDisk.open(folder)) {
            StandaloneSegment.write(
                    disk, SetAsideFolder.NAME, List.of(CellRecord.encode(Key.utf8("old"), cell)));
        }
    }

    private static int book(RealCluster cluster, String node, String key) {
        String url = cluster.url(node) + "/kv/" + key + "?timeout=30000";
        return cluster.send("PUT", url, "ann", "If-None-Match", "*").statusCode();
    }

    private static JsonNode persist(RealCluster cluster, String node) {
        return cluster.json(node, "/debug/persist");
    }

    private static String export(Path folder, String source) throws IOException {
        Path log = folder.resolve("export.log");
        RealProcess export =
                RealProcess.startFast(
                        ClusterPlan.JVM_FLAGS, List.of("export", source), Map.of(), log);
        assertThat(export.exitStatus()).as(Files.readString(log)).isZero();
        return Files.readString(log);
    }

    private static void jar(String... arguments) {
        assertThat(
                        ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, arguments))
                .isZero();
    }
}
