package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.config.DefaultCluster;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A script starts the packed jar in a folder of its own, as a user does. */
class StartFromTheJarIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir Path folder;
    @TempDir Path home;

    private int port;

    @BeforeEach
    void writeTheFileOfOneNode() throws IOException {
        List<Integer> ports = RealFolder.freePorts(2);
        port = ports.getFirst();
        Files.writeString(
                home.resolve("one.json"),
                """
                {"nodes": [{"id": "n1", "addr": "127.0.0.1:%s"}],
                 "vnodes": 8, "n": 1, "r": 1, "w": 1}
                """
                        .formatted(ports.getLast()));
    }

    @Test
    void theDashboardTakesAWriteOnceTheClusterIsUpAndATildeMeansTheHomeFolder() throws Exception {
        Files.writeString(home.resolve("settings.yaml"), "logging.file.name: ~/dynamo.log");
        Path log = folder.resolve("log");
        Process cluster =
                jar(
                                "--config=~/one.json",
                                "--data-dir=~/dynamo",
                                "--spring.config.additional-location=file:~/settings.yaml",
                                "--listen=127.0.0.1:" + port,
                                "--start-cache=false")
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() ->
                            Files.readString(log).contains("\" is up: ") || !cluster.isAlive());
            assertThat(put("first")).as(Files.readString(log)).isEqualTo(204);
        } finally {
            cluster.destroy();
            cluster.waitFor();
        }
        assertThat(home.resolve("dynamo/n1/ring")).exists();
        assertThat(home.resolve("dynamo.log")).exists();

        RealProcess.run(jar("export", "--data-dir=~/dynamo", "~/keys.jsonl"), TIMEOUT);
        assertThat(home.resolve("keys.jsonl")).content().contains("first");
        assertThat(RealProcess.run(jar("import", "--dry-run", "~/keys.jsonl"), TIMEOUT))
                .contains("first");
        assertThat(folder.resolve("~")).doesNotExist();
    }

    @Test
    void aFolderThatIsNamedTildeKeepsItsMeaning() throws Exception {
        Path tilde = Files.createDirectory(folder.resolve("~"));
        Path log = folder.resolve("log");
        Process node =
                jar("--id=n1", "--config=" + home.resolve("one.json"), "--data-dir=~/dynamo")
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            await().atMost(TIMEOUT).until(() -> Files.exists(tilde.resolve("dynamo/lock")));
            await().atMost(TIMEOUT).until(() -> Files.readString(log).contains("mv ./~ moved"));
        } finally {
            node.destroyForcibly().waitFor();
        }
        assertThat(home.resolve("dynamo")).doesNotExist();

        Files.writeString(tilde.resolve("keys.jsonl"), "{\"key\": \"k\", \"value\": \"v\"}");
        assertThat(RealProcess.run(jar("import", "--dry-run", "~/keys.jsonl"), TIMEOUT))
                .contains("mv ./~ moved");
    }

    @Test
    void aNodeThatIsRestartedGetsOnlyFlagsThatFitTheNewFile() throws Exception {
        port =
                Stream.generate(() -> RealFolder.freePorts(1).getFirst())
                        .filter(first -> RealFolder.isFree(first + 1))
                        .findFirst()
                        .orElseThrow();
        Path log = folder.resolve("log");
        ProcessBuilder command = jar("--port=" + port, "--start-cache=false");
        command.environment().put("DYNAMO_CLUSTER_SIZE", "1");
        Process cluster = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            await().atMost(TIMEOUT).until(() -> Files.readString(log).contains("\" is up: "));
            Files.writeString(folder.resolve("nodes.json"), new DefaultCluster(2, port).json());

            cluster.children().forEach(ProcessHandle::destroyForcibly);

            await().atMost(TIMEOUT)
                    .until(() ->
                            Files.readString(log)
                                    .matches("(?s).*(n1 is up after.*){2}|.*conflicts.*"));
            assertThat(log).content().doesNotContain("conflicts");
        } finally {
            cluster.destroy();
            cluster.waitFor();
        }
    }

    /** The URL of a class in a jar has "!/" after the path of the jar. */
    @Test
    void theFolderOfTheJarMayEndInAnExclamationMark() throws Exception {
        Path jar = Files.createDirectory(folder.resolve("wow!")).resolve("mini-dynamo.jar");
        Files.copy(RealProcess.jar(), jar);
        Path log = folder.resolve("log");
        RealProcess node =
                RealProcess.start(
                        ClusterPlan.QUICK_START,
                        List.of("-jar", jar.toString()),
                        List.of(
                                "--id=n1",
                                "--config=" + home.resolve("one.json"),
                                "--data-dir=" + folder.resolve("data")),
                        Map.of(),
                        log);
        try {
            await().atMost(TIMEOUT)
                    .until(() ->
                            Files.readString(log).contains("Node n1 is up") || !node.isAlive());
            assertThat(log).content().contains("Node n1 is up");
        } finally {
            node.kill();
        }
    }

    @Test
    void aDashboardSwitchesItsOptimisingCompilerOff() {
        RealProcess dashboard =
                RealProcess.start(
                        List.of(),
                        List.of(
                                "console",
                                "--config=" + home.resolve("one.json"),
                                "--listen=127.0.0.1:" + port),
                        Map.of(),
                        folder.resolve("log"));
        ProcessBuilder directives =
                new ProcessBuilder(
                        Path.of(RealProcess.java()).resolveSibling("jcmd").toString(),
                        String.valueOf(dashboard.handle().pid()),
                        "Compiler.directives_print");
        try {
            // A process that has only just started could die of the signal that jcmd sends.
            await().atMost(TIMEOUT).until(() -> Files.size(folder.resolve("log")) > 0);
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(RealProcess.run(directives, TIMEOUT))
                                    .contains("Exclude:true"));
        } finally {
            dashboard.kill();
        }
    }

    private ProcessBuilder jar(String... arguments) {
        List<String> command = new ArrayList<>(List.of(RealProcess.java(), "-Duser.home=" + home));
        command.addAll(ClusterPlan.QUICK_START);
        command.addAll(List.of("-jar", RealProcess.jar().toString()));
        command.addAll(List.of(arguments));
        return RealProcess.builder(command).directory(folder.toFile());
    }

    private int put(String key) throws IOException {
        // The first requests of a node can take longer than the default on a busy machine.
        URI url = URI.create("http://127.0.0.1:" + port + "/kv/" + key + "?timeout=9000");
        HttpURLConnection request = (HttpURLConnection) url.toURL().openConnection();
        request.setRequestMethod("PUT");
        request.setDoOutput(true);
        request.getOutputStream().write("value".getBytes(StandardCharsets.UTF_8));
        return request.getResponseCode();
    }
}
