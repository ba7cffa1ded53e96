package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A build that fails while a cluster runs from its classes, as in an IDE or with {@code
 * spring-boot:run}.
 */
class FailedBuildIT {
    @TempDir private Path folder;
    private final List<Integer> ports = RealFolder.freePorts(2);

    @Test
    void aNodeRestartsFromTheLastCompleteProgram() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(RealProcess.jar());
                Stream<Path> files = Files.walk(jar.getPath("BOOT-INF"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(file.toString()));
            }
        }
        Path classes = folder.resolve("BOOT-INF/classes");
        RealProcess cluster = start(classes);
        try {
            awaitStart(1);

            Files.delete(classes.resolve("dev/minidynamo/store/ring/Ring.class"));
            restart();
            awaitStart(2);

            FileSystemUtils.deleteRecursively(classes);
            restart();
            awaitStart(3);

            assertThat(log())
                    .contains("starts from the last complete one")
                    .doesNotContain("exit status");
        } finally {
            cluster.terminate();
        }
    }

    private RealProcess start(Path classes) throws IOException {
        String options =
                "-cp \"%s\"".formatted(shortenedClassPath(classes).toString().replace('\\', '/'));
        Path argumentFile = Files.writeString(folder.resolve("arguments"), options);
        String nodes = new ClusterPlan(1).nodesJson(Map.of("n1", ports.getLast()));
        return RealProcess.start(
                ClusterPlan.JVM_FLAGS,
                List.of("@" + argumentFile, "dev.minidynamo.MiniDynamoApplication"),
                List.of(
                        "--config=" + Files.writeString(folder.resolve("nodes.json"), nodes),
                        "--data-dir=" + folder.resolve("data"),
                        "--listen=127.0.0.1:" + ports.getFirst()),
                Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString()),
                folder.resolve("log"));
    }

    /** Returns a jar that names the class path in its manifest, as IDEs write it. */
    private Path shortenedClassPath(Path classes) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        try (Stream<Path> libraries = Files.list(classes.resolveSibling("lib"))) {
            manifest.getMainAttributes()
                    .putValue(
                            "Class-Path",
                            Stream.concat(Stream.of(classes), libraries)
                                    .map(file -> file.toUri().toString())
                                    .collect(Collectors.joining(" ")));
        }
        Path jar = folder.resolve("classpath.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    private void restart() throws IOException {
        int port = ports.getFirst();
        String origin = "Origin: http://localhost:" + port + "\r\n";
        assertThat(
                        RawHttp.send(port, "POST", "/control/nodes/n1/restart", origin, new byte[0])
                                .status())
                .isEqualTo(200);
    }

    private void awaitStart(int number) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(log().lines().filter(line -> line.contains("n1 is up after")))
                                .as(log())
                                .hasSize(number));
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }
}
