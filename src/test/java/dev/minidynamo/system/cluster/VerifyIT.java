package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** The commands {@code verify}, {@code explain} and {@code log} show copies, and change none. */
class VerifyIT extends CommandLineFixture {

    private RealCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private int command(String... words) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return run(
                Stream.concat(Stream.of(words), Stream.of("--url=" + cluster.url("n1")))
                        .toArray(String[]::new));
    }

    private List<String> lines() {
        return out.toString().lines().map(line -> line.replaceAll(" +", " ")).toList();
    }

    private void write(String method, String keyAndQuery, String value, String... headers) {
        String url = cluster.url("n1") + "/kv/" + keyAndQuery + "&timeout=30000";
        assertThat(cluster.send(method, url, value, headers).statusCode()).isEqualTo(204);
    }

    private Path folderOf(String id) {
        return cluster.folder().resolve("data").resolve(id);
    }

    private void switchAntiEntropyOn() {
        for (String id : cluster.ids()) {
            cluster.send(
                    "POST",
                    cluster.url(id) + "/admin/ae",
                    "{\"enabled\":true}",
                    "Content-Type",
                    "application/json");
        }
    }

    private void kill(String id) {
        cluster.kill(id);
        cluster.awaitDown("n1", id);
    }

    private void dropHintsAndRestart(String id) {
        cluster.send("DELETE", cluster.url("n1") + "/admin/hints", null);
        cluster.restart(id);
    }

    @Test
    void missedWritesDifferUntilAntiEntropyHasRun() {
        cluster = RealCluster.hosted(3).flags("--ae=false").start();
        for (String key : List.of("lunch", "gone", "same", "cart/ann")) {
            write("PUT", key + "?w=all", "soup");
        }
        kill("n2");
        write("PUT", "lunch?w=quorum", "rice");
        write("PUT", "cart/ann?w=quorum", "tea");
        write("DELETE", "gone?w=quorum", null);
        write("PUT", "new%1B?w=quorum", "\u001b[2J", "If-None-Match", "*");
        write("DELETE", "never?w=quorum", null);
        write("PUT", "expired?ttl=1", "x");

        assertThat(command("explain", "lunch")).isZero();
        assertThat(lines())
                .contains("n2 owner unreachable")
                .anyMatch(line -> line.matches("n1 keeps a hint for n2, .*: \"rice\""));
        assertThat(command("verify")).isEqualTo(1);
        assertThat(lines()).startsWith("The copies could not be verified.", "n2 does not answer.");

        dropHintsAndRestart("n2");
        cluster.await(
                "the value has expired",
                () -> cluster.json("n1", "/debug/persist").path("expired").asInt() == 1);
        List<JsonNode> counters =
                cluster.ids().stream().map(id -> cluster.json(id, "/debug/ae")).toList();
        assertThat(command("explain", "lunch")).isZero();
        assertThat(lines())
                .anyMatch(line -> line.matches("n2 owner old \\S+ by n1 \"soup\""))
                .endsWith("No hint waits.");
        assertThat(command("verify")).isEqualTo(1);
        assertThat(lines())
                .containsExactly(
                        "4 keys differ.",
                        "cart/ann n1 \"soup\", \"tea\" n2 \"soup\" (old) n3 \"soup\", \"tea\"",
                        "gone n1 deleted n2 \"soup\" (old) n3 deleted",
                        "lunch n1 \"rice\" n2 \"soup\" (old) n3 \"rice\"",
                        "new\\x1b n1 \"\\x1b[2J\" n2 missing n3 \"\\x1b[2J\"");
        assertThat(cluster.json("n2", "/debug/verify").path("differences"))
                .as("a node also names the keys that it lacks")
                .hasSize(4);
        assertThat(command("explain", "new\\x1b")).isZero();
        assertThat(lines()).contains("n2 owner missing");
        assertThat(cluster.json("n2", "/debug/verify?key=lunch").path("status").asInt())
                .isEqualTo(400);
        assertThat(cluster.ownCopy("n2", "lunch")).isEqualTo("soup");
        assertThat(cluster.ids().stream().map(id -> cluster.json(id, "/debug/ae")))
                .containsExactlyElementsOf(counters);

        switchAntiEntropyOn();
        assertThat(command("verify", "--wait=120")).isZero();
        assertThat(lines()).containsExactly("All 3 copies of 4 keys are equal.");

        cluster.send("POST", cluster.url("n1") + "/admin/snapshot", null);
        write("PUT", "last?w=all", "one");
        assertThat(run("log", folderOf("n1").toString(), "--tail=1")).isZero();
        assertThat(lines().getLast()).contains(" last ").endsWith("\"one\"");
        assertThat(err.toString())
                .contains("replay 1 record from " + lines().getLast().split(" ")[0] + " on.");
    }

    @Test
    void fiveNodesHaveNoDifferenceUnderLoadButAfterALostDisk() throws IOException {
        cluster = RealCluster.hosted(5).flags("--ae=false").start();
        for (int i = 0; i < 60; i++) {
            write("PUT", "key" + i + "?w=all", "value");
        }
        assertThat(command("verify", "--wait=60")).isZero();
        assertThat(lines()).containsExactly("All 3 copies of 60 keys are equal.");

        AtomicBoolean writing = new AtomicBoolean(true);
        CompletableFuture<Void> load =
                CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; writing.get(); i++) {
                                write("PUT", "hot?w=one", "" + i);
                                write("PUT", "brief" + i + "?w=one&ttl=1", "x");
                                write("DELETE", "brief" + (i / 2) + "?w=one", null);
                            }
                        },
                        task -> Thread.ofPlatform().start(task));
        try {
            for (int i = 0; i < 10; i++) {
                assertThat(cluster.json("n2", "/debug/verify").get("differences")).isEmpty();
            }
        } finally {
            writing.set(false);
            load.join();
        }

        // A wiped node copies its keys even without rounds, unless it cannot reach its peers.
        kill("n5");
        FileSystemUtils.deleteRecursively(folderOf("n5"));
        List<String> peers = List.of("n2", "n3", "n4");
        peers.forEach(this::kill);
        cluster.beginRestart("n5");
        assertThat(command("verify")).isEqualTo(1);
        assertThat(lines()).anyMatch(line -> line.matches("n5 is (catching up|not ready).*"));
        peers.forEach(cluster::beginRestart);
        assertThat(command("verify", "--wait=120")).isZero();
        assertThat(lines()).containsExactly("All 3 copies of 61 keys are equal.");
    }

    @Test
    void theComparisonStopsAtTwentyKeysAndShowsValuesOnlyToTheirReaders() {
        cluster =
                RealCluster.hosted(3)
                        .flags("--ae=false", "--insecure")
                        .environment("DYNAMO_API_TOKEN", "the-token-for-keys")
                        .start();
        kill("n3");
        for (int i = 0; i < 30; i++) {
            write(
                    "PUT",
                    "cart/" + i + "?w=2",
                    "private",
                    "Authorization",
                    "Bearer the-token-for-keys");
        }
        dropHintsAndRestart("n3");

        assertThat(command("verify", "--token=the-token-for-keys")).isEqualTo(1);
        assertThat(lines()).startsWith("At least 20 keys differ.").hasSize(21);
        assertThat(out.toString()).contains("\"private\"");
        for (String words : List.of("verify --json", "explain cart/1 --json")) {
            command((words + " --token=another").split(" "));
            assertThat(out.toString()).contains("needs the API token").doesNotContain("private");
        }
        assertThat(command("explain", "cart/1", "--token=the-token-for-keys")).isZero();
        assertThat(out.toString()).contains("\"private\"");
    }
}
