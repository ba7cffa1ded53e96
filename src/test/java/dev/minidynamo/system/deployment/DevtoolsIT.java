package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.MiniDynamoApplication;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The main class as an IDE runs it, after a user has added Spring Boot's devtools. */
class DevtoolsIT {

    @Test
    void theClusterStarts() throws IOException {
        String devtools = "target/dependency/spring-boot-devtools.jar";
        String classPath =
                String.join(
                        File.pathSeparator,
                        "target/classes",
                        System.getProperty("runtime.libraries"),
                        devtools);
        List<Integer> ports = RealFolder.freePorts(2);
        RealFolder folder = RealFolder.create();
        folder.write("nodes.json", new ClusterPlan(1).nodesJson(Map.of("n1", ports.getFirst())));
        Path path = folder.path();
        RealProcess program =
                RealProcess.start(
                        ClusterPlan.JVM_FLAGS,
                        List.of("-cp", classPath, MiniDynamoApplication.class.getName()),
                        List.of(
                                "--config=" + path.resolve("nodes.json"),
                                "--data-dir=" + path.resolve("data"),
                                "--listen=127.0.0.1:" + ports.getLast()),
                        Map.of(),
                        path.resolve("program.log"));
        try {
            await().atMost(Duration.ofMinutes(3))
                    .until(() ->
                            !program.isAlive()
                                    || folder.read("program.log").contains("Dashboard: "));

            assertThat(folder.read("program.log"))
                    .contains("Dashboard: ")
                    .containsOnlyOnce("The automatic restart of devtools is off.");
        } finally {
            program.terminate();
            folder.remove();
        }
    }
}
