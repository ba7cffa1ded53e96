package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import org.springframework.web.client.RestClient;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The Spring profile "pages", with which a contributor edits the pages of a running dashboard. */
class EditedPagesIT {

    private static final Path RESOURCES = Path.of("src/main/resources");

    @Test
    void anEditedTemplateOrStyleShowsAfterAReload(@TempDir Path folder) throws Exception {
        Path sources = folder.resolve(RESOURCES);
        FileSystemUtils.copyRecursively(RESOURCES, Files.createDirectories(sources));
        List<Integer> ports = RealFolder.freePorts(2);
        String address = "127.0.0.1:" + ports.getFirst();
        Files.writeString(
                folder.resolve("nodes.json"),
                new ClusterPlan(1).nodesJson(Map.of("n1", ports.getLast())));
        List<String> command = new ArrayList<>(List.of(RealProcess.java()));
        command.addAll(ClusterPlan.JVM_FLAGS);
        command.addAll(RealProcess.unpacked());
        command.addAll(List.of("console", "--listen=" + address, "--spring.profiles.active=pages"));
        Path log = folder.resolve("log");
        Process dashboard =
                RealProcess.builder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(log).content().contains("Dashboard: "));
            assertThat(get(address, "/")).contains("</html>");
            assertThat(get(address, "/css/base.css")).isNotEmpty();

            Files.writeString(sources.resolve("templates/index.html"), "<p>edited</p>");
            Files.writeString(sources.resolve("static/css/base.css"), "/* edited */");

            assertThat(get(address, "/")).isEqualTo("<p>edited</p>");
            assertThat(get(address, "/css/base.css")).isEqualTo("/* edited */");
        } finally {
            dashboard.destroy();
            dashboard.waitFor();
        }
    }

    private static String get(String address, String path) {
        return RestClient.create()
                .get()
                .uri("http://" + address + path)
                .retrieve()
                .body(String.class);
    }
}
