package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A jar that is overwritten, or a cache folder that is emptied, while a cluster runs from it. */
class ReplacedJarIT {

    @Test
    void whatRunsGoesOnUntilItIsRestarted(@TempDir Path folder) throws IOException {
        Path jar = Files.copy(RealProcess.jar(), folder.resolve("mini-dynamo.jar"));
        try (RealCluster cluster = RealCluster.of(1).jar(jar).startWithDashboard()) {
            Files.write(jar, new byte[1 << 20]);

            assertThat(cluster.put("n1", "hello", "world")).isEqualTo(204);
            // These need classes that have not been loaded yet.
            assertThat(status(cluster, cluster.url("n1") + "/actuator/prometheus")).isEqualTo(200);
            assertThat(status(cluster, cluster.dashboardUrl() + "/simulate")).isEqualTo(200);

            // The jar is no longer valid, so the node must start from the program that is running.
            cluster.restart("n1");
            assertThat(cluster.get("n1", "hello")).isEqualTo("world");

            try (OutputStream overwritten = Files.newOutputStream(jar)) {
                Files.copy(RealProcess.jar(), overwritten);
            }
            cluster.restart("n1");
            assertThat(cluster.get("n1", "hello")).isEqualTo("world");
        }
    }

    @Test
    void everythingIsServedAfterTheCacheFolderWasEmptied(@TempDir Path folder) throws IOException {
        Path cache = folder.resolve("cache");
        try (RealCluster cluster =
                RealCluster.of(1)
                        .jar(RealProcess.jar())
                        .environment("XDG_CACHE_HOME", cache.toString())
                        .startWithDashboard()) {
            // Unlike a delete, this does not race with the process that creates the start cache.
            Files.move(cache, folder.resolve("trash"));

            for (String path :
                    List.of(
                            "/swagger-ui.html",
                            "/swagger-ui/swagger-ui-bundle.js",
                            "/v3/api-docs",
                            "/actuator/prometheus")) {
                assertThat(status(cluster, cluster.url("n1") + path)).as(path).isEqualTo(200);
            }
            for (String path :
                    List.of(
                            "/keys",
                            "/simulate",
                            "/js/simulate/sandbox.html",
                            "/actuator/prometheus")) {
                assertThat(status(cluster, cluster.dashboardUrl() + path)).as(path).isEqualTo(200);
            }
            cluster.restart("n1");
        }
    }

    private static int status(RealCluster cluster, String url) {
        return cluster.send("GET", url, null).statusCode();
    }
}
