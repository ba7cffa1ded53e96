package dev.minidynamo.process.jvm;

import dev.minidynamo.config.OperatingSystem;

import org.jspecify.annotations.Nullable;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses the folders for files that are named in the options of a node's Java.
 *
 * <p>Java reads its options in the system's encoding, which is the code page on Windows. In Western
 * Europe, it would look for a file of the user Michał in the folder "Micha?". So no folder is
 * chosen whose path has a character that the encoding lacks.
 *
 * @param variables the environment variables
 * @param properties the system properties
 */
record LaunchFolders(
        OperatingSystem system,
        Function<String, @Nullable String> variables,
        Properties properties) {

    static final LaunchFolders CURRENT =
            new LaunchFolders(OperatingSystem.CURRENT, System::getenv, System.getProperties());

    /**
     * Returns the places for the {@link UnpackedProgramCache}, the best first. There may be none.
     */
    List<String> forPrograms() {
        String user = properties.getProperty("user.name").replaceAll("\\W", "_");
        return Stream.of(cacheHome() + "/mini-dynamo", temporary() + "/mini-dynamo-" + user)
                .filter(encoding().newEncoder()::canEncode)
                .toList();
    }

    /**
     * Returns the folder for a temporary file with a random name. If the path of the user's
     * temporary folder cannot be encoded, this is the temporary folder of Windows itself. Each user
     * may create files there, but may not read those of other users.
     */
    String forTemporaryFiles() {
        String windows = variables.apply("SystemRoot");
        return windows == null || encoding().newEncoder().canEncode(temporary())
                ? temporary()
                : windows + "/Temp";
    }

    /** Returns the encoding in which Java reads its options. */
    Charset encoding() {
        return Charset.forName(properties.getProperty("sun.jnu.encoding"), StandardCharsets.UTF_8);
    }

    private String temporary() {
        return properties.getProperty("java.io.tmpdir");
    }

    private String cacheHome() {
        for (String variable : List.of("XDG_CACHE_HOME", "LOCALAPPDATA")) {
            String folder = variables.apply(variable);
            if (folder != null && !folder.isBlank()) {
                return folder;
            }
        }
        return properties.getProperty("user.home")
                + (system == OperatingSystem.MACOS ? "/Library/Caches" : "/.cache");
    }
}
