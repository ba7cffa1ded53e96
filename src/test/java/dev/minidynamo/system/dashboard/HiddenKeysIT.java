package dev.minidynamo.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.ReplayReader;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a cluster and its dashboard show after conditional writes, while a node is down. */
class HiddenKeysIT {

    @Test
    void ballotsAndProposalsAreNotCountedAsKeys() throws IOException {
        try (RealCluster cluster = RealCluster.hosted(3).startWithDashboard()) {

            cluster.kill("n3");
            cluster.awaitDown("n1", "n3");

            assertThat(book(cluster, "Ann")).isEqualTo(204);
            assertThat(book(cluster, "Bob")).isEqualTo(412);

            awaitPage(cluster, "/", "n1 keeps 1 hint for n3.");
            new PageHtml(cluster, "/").says("#nodes", "1 to receive");
            new PageHtml(cluster, "/").says("#nodes", "keeps 1 for n3");
            theNodeHasOneKey(cluster);
            thePagesShowOneKey(cluster);
            assertThat(status(cluster)).contains("among the hints: 2.");
            cluster.await(
                    "the replay has the 412",
                    () ->
                            ReplayReader.steps(cluster, "")
                                    .toString()
                                    .contains("n1 answers: the condition is false (412)"));
            antiEntropyCountsOneKey(cluster);
        }
    }

    private static int book(RealCluster cluster, String name) {
        return cluster.send(
                        "PUT",
                        cluster.url("n1") + "/kv/seat?timeout=9000",
                        name,
                        "If-None-Match",
                        "*")
                .statusCode();
    }

    private static String status(RealCluster cluster) throws IOException {
        Path log = cluster.folder().resolve("status.log");
        List<String> arguments = List.of("status", "--url=" + cluster.url("n1"));
        assertThat(
                        RealProcess.startFast(ClusterPlan.JVM_FLAGS, arguments, Map.of(), log)
                                .exitStatus())
                .as("a node is down")
                .isNotZero();
        return Files.readString(log);
    }

    private static void theNodeHasOneKey(RealCluster cluster) {
        JsonNode store = cluster.json("n1", "/debug/persist");
        assertThat(
                        Stream.of("keys", "tombstones", "expired", "hidden_keys")
                                .map(field -> store.get(field).asInt()))
                .containsExactly(1, 0, 0, 2);
        assertThat(cluster.json("n1", "/internal/keys").findValuesAsString("key"))
                .containsExactly("seat");
        cluster.await(
                "the metrics have one key",
                () -> cluster.metric("dynamo_keys", List.of("n1")) == 1);
    }

    private static void thePagesShowOneKey(RealCluster cluster) {
        for (String path : List.of("/", "/keys")) {
            assertThat(awaitPage(cluster, path, "key=seat"))
                    .doesNotContain("ballot of", "proposal of", "%FF", "more key", "about 3");
        }
        PageHtml hints = new PageHtml(cluster, "/?keeper=n1&target=n3");
        hints.says("#hints-result", "Ann");
        assertThat(hints.select("#hints-result").html())
                .containsOnlyOnce("<a ")
                .doesNotContain("ballot", "proposal", "expired", "deleted");
    }

    private static void antiEntropyCountsOneKey(RealCluster cluster) {
        assertThat(
                        cluster.send("DELETE", cluster.url("n1") + "/admin/hints?target=n3", null)
                                .statusCode())
                .isLessThan(300);
        cluster.restart("n3");
        cluster.await(
                "n3 has pulled the key",
                () -> cluster.json("n3", "/debug/ae").get("total_pulled").asInt() > 0);

        assertThat(cluster.json("n3", "/debug/persist").get("hidden_keys").asInt()).isEqualTo(2);
        assertThat(cluster.json("n3", "/debug/ae").get("total_pulled").asInt())
                .as("once from each peer at most")
                .isLessThanOrEqualTo(2);
    }

    private static String awaitPage(RealCluster cluster, String path, String text) {
        Supplier<String> page =
                () -> cluster.send("GET", cluster.dashboardUrl() + path, null).body();
        cluster.await(path + " says: " + text, () -> page.get().contains(text));
        return page.get();
    }
}
