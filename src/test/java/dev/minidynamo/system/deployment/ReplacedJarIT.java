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

/** A jar that is overwritten while a cluster runs from it, as {@code cp} does it. */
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

            cluster.restart("n1"); // from the program that runs, since the jar is none
            assertThat(cluster.get("n1", "hello")).isEqualTo("world");

            try (OutputStream overwritten = Files.newOutputStream(jar)) {
                Files.copy(RealProcess.jar(), overwritten);
            }
            cluster.restart("n1");
            assertThat(cluster.get("n1", "hello")).isEqualTo("world");
        }
    }

    private static int status(RealCluster cluster, String url) {
        return cluster.send("GET", url, null).statusCode();
    }
}
