package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A package manager changes the folder of the Java on which an agent runs. */
@EnabledOnOs(OS.LINUX)
class UpdatedJavaIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir Path folder;

    @Test
    void theNodeComesBackAfterJavaWasUpdatedOrMoved() throws Exception {
        String home = System.getProperty("java.home");
        Path java = folder.resolve("java");
        // Debian's builds have links to files that may not be installed, so failures are ignored.
        new ProcessBuilder("cp", "-rL", home, java.toString()).start().waitFor();
        Process agent = startAgent(java, home);
        try {
            awaitStarts(1);

            // Simulates an update, after which the newer jspawnhelper would refuse to work for this
            // agent.
            Files.delete(java.resolve("lib/jspawnhelper"));
            agent.children().forEach(ProcessHandle::destroyForcibly);
            awaitStarts(2);

            FileSystemUtils.deleteRecursively(java);
            agent.children().forEach(ProcessHandle::destroyForcibly);
            awaitStarts(3);
        } finally {
            agent.destroy();
            agent.waitFor();
        }
    }

    private Process startAgent(Path java, String otherJava) throws IOException {
        List<Integer> ports = RealFolder.freePorts(2);
        Files.writeString(
                folder.resolve("nodes.json"),
                """
                {"nodes": [{"id": "n1", "addr": "127.0.0.1:%s", "agent": "127.0.0.1:%s"}],
                 "vnodes": 8, "n": 1, "r": 1, "w": 1}
                """
                        .formatted(ports.getFirst(), ports.getLast()));
        List<String> command = new ArrayList<>(List.of(java.resolve("bin/java").toString()));
        command.addAll(ClusterPlan.JVM_FLAGS);
        // Runs the packed jar, because its unpacking reads the environment before the program runs.
        command.addAll(List.of("-jar", RealProcess.jar().toString()));
        command.addAll(List.of("agent", "--node=n1", "--start-cache=false"));
        ProcessBuilder builder = RealProcess.builder(command).directory(folder.toFile());
        builder.environment().put("PATH", otherJava + "/bin:" + System.getenv("PATH"));
        return builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private void awaitStarts(int count) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(Files.readAllLines(folder.resolve("log")))
                                .filteredOn(line -> line.contains("n1 is up after"))
                                .hasSize(count));
    }
}
