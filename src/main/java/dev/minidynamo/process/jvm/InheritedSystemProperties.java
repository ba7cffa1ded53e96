package dev.minidynamo.process.jvm;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Passes the system properties of this process on to its nodes, such as {@code
 * -Dspring.profiles.active=prod}. They may contain secrets, so they go through a file that only
 * this user can read.
 */
final class InheritedSystemProperties {

    /** The system properties that describe only this process or its web servers. */
    private static final Pattern NOT_INHERITED =
            Pattern.compile(
                    "-D(server\\.|management\\.server\\.|com\\.sun\\.management\\.|java\\.class\\.path"
                        + "|sun\\.java\\.|jpackage\\.|original-class-path)");

    private final String lines;
    private @Nullable Path file;

    InheritedSystemProperties(List<String> javaOptions) {
        lines =
                javaOptions.stream()
                        .filter(option ->
                                option.startsWith("-D")
                                        && !NOT_INHERITED.matcher(option).lookingAt())
                        .map(option -> quoted(option) + "\n")
                        .collect(Collectors.joining());
    }

    private static String quoted(String option) {
        String escaped = option.replace("\\", "\\\\").replace("\"", "\\\"");
        return '"' + escaped.replace("\n", "\\n").replace("\r", "\\r") + '"';
    }

    /** Returns the arguments for the command {@code java}. */
    synchronized List<String> arguments() {
        if (lines.isEmpty()) {
            return List.of();
        }
        try {
            if (file == null || !Files.exists(file)) { // systems delete old temporary files
                Path folder = Path.of(LaunchFolders.CURRENT.forTemporaryFiles());
                file = Files.createTempFile(folder, "mini-dynamo-", ".args");
                file.toFile().deleteOnExit();
                Files.write(file, lines.getBytes(LaunchFolders.CURRENT.encoding()));
            }
            return List.of("@" + file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
