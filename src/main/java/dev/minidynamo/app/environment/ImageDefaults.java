package dev.minidynamo.app.environment;

import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;

import org.springframework.core.env.ConfigurableEnvironment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The defaults of the container image.
 *
 * @param imageFolder contains compose.json, which describes the cluster of Docker Compose, and
 *     nodes.json, which is a copy of compose.json unless the user has replaced it
 * @param hasCredential whether the user has set a secret or an API token, by any means
 */
record ImageDefaults(
        Path imageFolder,
        Path workingFolder,
        CommandLineFlags flags,
        Map<String, String> variables,
        boolean hasCredential) {

    /** The image's entry point sets this variable to the image's folder. */
    private static final String VARIABLE = "MINI_DYNAMO_IMAGE";

    /** docker-compose.yml sets this variable, because it publishes its ports only on 127.0.0.1. */
    private static final String OPTIONAL_SECRET = "MINI_DYNAMO_OPTIONAL_SECRET";

    /** Returns the defaults, or an empty map if this process does not run in the image. */
    static Map<String, Object> of(
            ConfigurableEnvironment environment, CommandLineFlags flags, boolean wholeCluster) {
        String folder = System.getenv(VARIABLE);
        if (folder == null) {
            return Map.of();
        }
        try {
            Path workingFolder = Path.of("").toAbsolutePath();
            Settings ofUser = SettingsBinder.bind(environment, Settings.class);
            return new ImageDefaults(
                            Path.of(folder),
                            workingFolder,
                            flags,
                            System.getenv(),
                            !ofUser.confidential().isEmpty())
                    .properties(wholeCluster);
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
        }
        // Other machines reach a container only if the user publishes its port.
        if (!hasCredential && (oneContainer || "true".equals(variables.get(OPTIONAL_SECRET)))) {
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
     * Whether the user has configured the cluster: the command has arguments, there is a nodes.json
     * of the user's own, and a data folder or an address is set. The defaults for one container
     * would make such a cluster insecure.
     */
    private boolean hasOwnSetup(boolean replacedFile) {
        boolean hasArguments = !flags.values().isEmpty() || !flags.properties().isEmpty();
        return hasArguments
                && (replacedFile || isGiven("config"))
                && (isGiven("data-dir") || isGiven("listen"));
    }

    private boolean isGiven(String setting) {
        String variable = "DYNAMO_" + setting.replace('-', '_').toUpperCase(Locale.ROOT);
        return flags.has(setting) || !variables.getOrDefault(variable, "").isBlank();
    }

    private boolean hasFileInWorkingFolder() {
        return !workingFolder.equals(imageFolder)
                && Files.exists(workingFolder.resolve(NodesFile.NAME));
    }
}
