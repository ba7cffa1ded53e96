package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealCluster;

import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Nodes that start in the wrong folder, or in an empty one. */
class WrongFolderIT {

    private static Path data(RealCluster cluster, String node) {
        return cluster.folder().resolve("data").resolve(node);
    }

    @Test
    void aNodeWithTheFolderOfAnotherClusterIsNamedAndChangesNothing() throws IOException {
        try (RealCluster real = RealCluster.hosted(3).start();
                RealCluster play = RealCluster.hosted(3).start()) {
            assertThat(real.put("n1", "user?w=3", "Ann")).isEqualTo(204);
            assertThat(play.put("n1", "user?w=3", "test")).isEqualTo(204);
            play.ids().forEach(play::kill);
            real.kill("n3");
            Path own = Files.move(data(real, "n3"), real.folder().resolve("own"));
            FileSystemUtils.copyRecursively(data(play, "n3"), data(real, "n3"));

            real.launch("n3", List.of());

            real.await(
                    "n1 names n3",
                    () -> real.log("n1").contains("belongs to another cluster than that of n3,"));
            real.await(
                    "n3 names n1",
                    () -> real.log("n3").contains("n3 belongs to another cluster than that of n1"));
            String path = data(real, "n3").toAbsolutePath().toString();
            assertThat(real.log("n3")).contains(path);
            for (String route : List.of("/health", "/actuator/health")) {
                real.await(
                        route + " has the problem",
                        () ->
                                real.send("GET", real.url("n3") + route, null)
                                        .body()
                                        .contains("another cluster"));
                assertThat(real.send("GET", real.url("n3") + route, null).body())
                        .doesNotContain(path);
            }
            real.assertHealth(
                    "n2", health -> assertThat(health.body()).contains("DOWN", "another cluster"));
            real.awaitDown("n1", "n3");
            assertThat(real.send("GET", real.url("n3") + "/actuator/health/readiness", null).body())
                    .contains("OUT_OF_SERVICE", "another cluster")
                    .doesNotContain(path);
            real.awaitReady("n1");
            Path status = real.folder().resolve("status.log");
            assertThat(
                            HostedProgram.start(
                                            List.of("status", "--url=" + real.url("n1")), status)
                                    .exitStatus())
                    .isOne();
            assertThat(status).content().contains("n3 is not ready: The data folder of n3");
            assertThat(real.get("n1", "user")).isEqualTo("Ann");

            Path log = real.folder().resolve("export.log");
            assertThat(
                            HostedProgram.start(
                                            List.of(
                                                    "export",
                                                    "--data-dir=" + own,
                                                    "--data-dir=" + data(play, "n1")),
                                            log)
                                    .exitStatus())
                    .isEqualTo(2);
            assertThat(log)
                    .content()
                    .contains("the folders do not belong together", "whose id begins with");

            real.kill("n3");
            FileSystemUtils.deleteRecursively(data(real, "n3"));
            Files.move(own, data(real, "n3"));
            real.restart("n3");
            assertThat(real.get("n3", "user?r=3")).isEqualTo("Ann");
        }
    }

    @Test
    void theDashboardTakesNeitherTheRingNorTheCopiesOfAnotherCluster() throws IOException {
        try (RealCluster real = RealCluster.hosted(3).startWithDashboard();
                RealCluster play = RealCluster.hosted(2).start()) {
            assertThat(real.put("n1", "user?w=3", "Ann")).isEqualTo(204);
            play.join("n3");
            assertThat(play.put("n1", "user?w=2", "newer")).isEqualTo(204);
            play.ids().forEach(play::kill);

            real.kill("n2");
            FileSystemUtils.deleteRecursively(data(real, "n2"));
            FileSystemUtils.copyRecursively(data(play, "n2"), data(real, "n2"));
            real.beginRestart("n2");

            String url = real.dashboardUrl() + "/?key=user";
            real.await(
                    "the page names n2",
                    () ->
                            real.send("GET", url, null)
                                    .body()
                                    .contains("n2 is in the folder of another cluster"));
            Document page = Jsoup.parse(real.send("GET", url, null).body());
            assertThat(page.select("#node-n2 .state").text()).contains("wrong folder");
            assertThat(page.select("#headline").text()).doesNotContain("split", "n1 and n3 are");
            assertThat(page.select("#copies .copy").eachText()).containsOnly("Ann");
            assertThat(page.select("#copies [data-state=old]")).isEmpty();
            assertThat(page.text()).contains("N = 3");
        }
    }

    @Test
    void twoEmptyNodesNameTheMemberThatTheyWaitFor() throws IOException {
        try (RealCluster cluster = RealCluster.hosted(3).start()) {
            assertThat(cluster.log("n1"))
                    .contains(
                            "The data folder is "
                                    + data(cluster, "n1").toAbsolutePath()
                                    + ". It is empty.");
            assertThat(cluster.put("n1", "seat?w=3", "Ann")).isEqualTo(204);
            cluster.ids().forEach(cluster::kill);
            for (String node : List.of("n2", "n3")) {
                FileSystemUtils.deleteRecursively(data(cluster, node));
                cluster.launch(node, List.of());
            }
            String missing = "n1 has not answered yet, and may hold data";
            cluster.await(
                    "a log names n1",
                    () -> (cluster.log("n2") + cluster.log("n3")).contains(missing));
            cluster.awaitAnswers("n2");
            cluster.await("a write succeeds", () -> cluster.put("n2", "new", "v") == 204);

            assertThat(cluster.get("n2", "new")).isEqualTo("v");
            String keys = cluster.url("n2") + "/kv";
            for (HttpResponse<String> refused :
                    List.of(
                            cluster.send("GET", keys + "/seat?timeout=300", null),
                            cluster.send("GET", keys + "?timeout=300", null),
                            cluster.send(
                                    "PUT",
                                    keys + "/seat?timeout=300",
                                    "Bob",
                                    "If-None-Match",
                                    "*"))) {
                assertThat(refused.statusCode()).isEqualTo(503);
                assertThat(refused.body())
                        .contains(missing, "an empty folder only if its data is lost");
            }

            cluster.launch("n1", List.of());
            String join = "--join=127.0.0.1:" + cluster.port("n1");
            cluster.await("n2 asks for --join", () -> cluster.log("n2").contains(join));
            assertThat(cluster.put("n2", "seat?timeout=300", "Bob")).isEqualTo(503);
            assertThat(cluster.log("n1")).contains("It has been used before.");
            cluster.kill("n2");
            cluster.awaitDown("n1", "n2");
            cluster.launch("n2", List.of(join));
            cluster.awaitSettled();
            assertThat(cluster.get("n2", "seat?mode=strict")).isEqualTo("Ann");
        }
    }
}
