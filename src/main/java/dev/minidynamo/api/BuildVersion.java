package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The version of a build of this program.
 *
 * @param commit null if the build did not know it
 */
public record BuildVersion(String number, @Nullable String commit) {

    /** Returns the version of this process, which the build writes into application.properties. */
    public static BuildVersion ofThisProgram() {
        Properties properties = new Properties();
        try (InputStream in = BuildVersion.class.getResourceAsStream("/application.properties")) {
            properties.load(Objects.requireNonNull(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String commit = properties.getProperty("build.commit", "");
        return new BuildVersion(
                properties.getProperty("info.build.version", "development"),
                commit.isEmpty() ? null : commit);
    }

    /**
     * Returns which nodes run which version, as in "1.0.0 on n1, n2; 1.1.0 on n3", or null if all
     * run the same.
     */
    public static @Nullable String difference(Map<String, BuildVersion> byNode) {
        Map<BuildVersion, List<String>> nodes = new LinkedHashMap<>();
        byNode.forEach((node, version) ->
                nodes.computeIfAbsent(version, _ -> new ArrayList<>()).add(node));
        return nodes.size() < 2
                ? null
                : nodes.entrySet().stream()
                        .map(same -> same.getKey() + " on " + String.join(", ", same.getValue()))
                        .collect(Collectors.joining("; "));
    }

    /** Returns the form of semantic versioning, such as {@code 1.1.0+0a1b2c3d}. */
    @Override
    public String toString() {
        return commit == null ? number : number + "+" + commit;
    }
}
