package dev.minidynamo.app.environment;

import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.NodesFile;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The defaults of the container image. They rank below flags, variables and application.yaml.
 *
 * @param imageFolder contains compose.json, which describes the containers of Compose, and a copy
 *     of it as nodes.json, unless the user has replaced that
 */
public record ImageDefaults(
        Path imageFolder,
        Path workingFolder,
        CommandLineFlags flags,
        Map<String, String> variables) {

    /** The image's entry point sets this variable to the image's folder. */
    private static final String VARIABLE = "MINI_DYNAMO_IMAGE";

    /** Adds the defaults, if this process runs in the image. */
    public static void addTo(
            ConfigurableEnvironment environment, CommandLineFlags flags, boolean wholeCluster) {
        String folder = System.getenv(VARIABLE);
        if (folder == null) {
            return;
        }
        ImageDefaults image =
                new ImageDefaults(
                        Path.of(folder), Path.of("").toAbsolutePath(), flags, System.getenv());
        try {
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource("image", image.properties(wholeCluster)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Map<String, Object> properties(boolean wholeCluster) throws IOException {
        Map<String, Object> properties = new HashMap<>();
        Path imageFile = imageFolder.resolve(NodesFile.NAME);
        boolean replaced = Files.mismatch(imageFile, imageFolder.resolve("compose.json")) >= 0;
        boolean oneContainer = wholeCluster && !hasOwnSetup(replaced);
        if (oneContainer) {
            properties.put("dynamo.data-dir", "/data");
            properties.put("server.address", "0.0.0.0");
            // Nobody reaches the dashboard unless its port is published.
            properties.put("dynamo.insecure", "true");
        }
        if (replaced || !hasFileInWorkingFolder()) {
            properties.put(
                    "dynamo.config",
                    oneContainer && !replaced ? NodesFile.NONE : imageFile.toString());
        }
        return properties;
    }

    /**
     * Whether a command with arguments describes the whole setup: a file, and a folder or an
     * address. Such a setup must not become insecure by a default.
     */
    private boolean hasOwnSetup(boolean replacedFile) {
        boolean hasArguments = !flags.values().isEmpty() || !flags.properties().isEmpty();
        return hasArguments
                && (replacedFile || isGiven("config"))
                && (isGiven("data-dir") || isGiven("listen"));
    }

    private boolean isGiven(String setting) {
        String variable = "DYNAMO_" + setting.replace('-', '_').toUpperCase(Locale.ROOT);
        return flags.has(setting) || variables.containsKey(variable);
    }

    private boolean hasFileInWorkingFolder() {
        return !workingFolder.equals(imageFolder)
                && Files.exists(workingFolder.resolve(NodesFile.NAME));
    }
}
