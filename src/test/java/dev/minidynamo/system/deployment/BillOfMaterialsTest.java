package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The step of the build that adds the libraries below {@code static/vendor} to the bill. */
@Tag("slow")
class BillOfMaterialsTest {

    private static final Path VENDOR = Path.of("src/main/resources/static/vendor");

    @Test
    void everyVendoredLibraryIsListedOnceWithItsVersionAndLicence(@TempDir Path folder)
            throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("bill.json"),
                        """
                        {"metadata": {"component": {"bom-ref": "program"}}, "components": [],
                         "dependencies": [{"ref": "other"}, {"ref": "program", "dependsOn": ["other"]}]}
                        """);
        List<String> command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-classpath",
                        System.getProperty("program.classpath"),
                        "src/build/BillOfMaterials.java",
                        file.toString());

        for (int build = 0; build < 2; build++) {
            RealProcess.run(RealProcess.builder(command), Duration.ofMinutes(2));
        }

        JsonNode bill = JsonMapper.shared().readTree(file);
        List<JsonNode> libraries = bill.path("components").valueStream().toList();
        try (Stream<Path> folders = Files.list(VENDOR)) {
            assertThat(libraries)
                    .map(library -> library.path("name").asString())
                    .containsExactlyInAnyOrderElementsOf(
                            folders.map(path -> path.getFileName().toString()).toList());
        }
        for (JsonNode library : libraries) {
            assertThat(library.at("/licenses/0/license/id").asString()).isNotEmpty();
            assertThat(library.path("version").asString()).isNotEmpty();
            assertThat(bill.at("/dependencies/1/dependsOn")).contains(library.path("bom-ref"));
        }
    }
}
