package dev.minidynamo.app.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.CommandLineFlags;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tests which defaults the image has. {@code .ci/test-image} tests their precedence, in containers.
 */
class ImageDefaultsTest {

    @TempDir Path root;

    /** The user gives flags, variables and files. The first column is the working folder. */
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    app, true,  '',                            true,  none
                    app, true,  data-dir,                      true,  none
                    srv, true,  data-dir,                      true,  none
                    srv, true,  data-dir srv/nodes.json,       true,
                    app, true,  app/nodes.json mode,           true,  app/nodes.json
                    app, true,  app/nodes.json listen,         false, app/nodes.json
                    app, true,  config data-dir,               false, app/nodes.json
                    app, true,  config DYNAMO_DATA_DIR,        false, app/nodes.json
                    app, true,  config DYNAMO_DATA_DIR=,       true,  none
                    app, true,  DYNAMO_CONFIG DYNAMO_DATA_DIR, true,  none
                    srv, false, id,                            false, app/nodes.json
                    srv, false, id srv/nodes.json,             false,
                    """)
    void onlyAWholeClusterWithoutASetupOfItsOwnIsOpen(
            String folder, boolean wholeCluster, String given, boolean open, String config)
            throws IOException {
        Path image = Files.createDirectory(root.resolve("app"));
        Files.createDirectory(root.resolve("srv"));
        Files.copy(
                Files.writeString(image.resolve("compose.json"), "compose"),
                image.resolve("nodes.json"));
        Map<String, String> flags = new HashMap<>();
        Map<String, String> variables = new HashMap<>();
        for (String word : given.split(" ")) {
            if (word.endsWith(".json")) {
                Files.writeString(root.resolve(word), "own");
            } else if (word.endsWith("=")) {
                variables.put(word.replace("=", ""), "");
            } else if (!word.isEmpty()) {
                (word.startsWith("DYNAMO_") ? variables : flags).put(word, "value");
            }
        }

        Map<String, Object> defaults =
                new ImageDefaults(
                                image,
                                root.resolve(folder),
                                new CommandLineFlags(flags, List.of()),
                                variables,
                                /* hasCredential= */ false)
                        .properties(wholeCluster);

        assertThat(defaults.containsKey("dynamo.insecure")).isEqualTo(open);
        assertThat(defaults.get("dynamo.config"))
                .isEqualTo(
                        config != null && config.endsWith(".json")
                                ? root.resolve(config).toString()
                                : config);
    }

    @ParameterizedTest
    @CsvSource({
        "true,  '',   false, true",
        "true,  '',   true,  false",
        "false, true, false, true",
        "false, true, true,  false",
        "false, '',   false, false"
    })
    void oneContainerAndComposeAreOpenOnlyWithoutACredential(
            boolean wholeCluster, String optionalSecret, boolean hasCredential, boolean open)
            throws IOException {
        Files.copy(
                Files.writeString(root.resolve("compose.json"), "compose"),
                root.resolve("nodes.json"));

        Map<String, Object> defaults =
                new ImageDefaults(
                                root,
                                root,
                                new CommandLineFlags(Map.of(), List.of()),
                                Map.of("MINI_DYNAMO_OPTIONAL_SECRET", optionalSecret),
                                hasCredential)
                        .properties(wholeCluster);

        assertThat(defaults.containsKey("dynamo.insecure")).isEqualTo(open);
    }
}
