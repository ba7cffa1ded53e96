package dev.minidynamo.config;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Expands paths that begin with {@code ~/}, which stands for the user's home folder. A shell does
 * not expand the tilde in {@code --data-dir=~/dynamo}, and never sees the paths in a file of
 * settings.
 *
 * <p>Earlier releases took the tilde for the name of a folder. If the current folder contains a
 * folder named {@code ~}, paths keep that meaning, so that a node still finds its data.
 */
public final class HomePath {

    private static final String TILDE = "~";

    private HomePath() {}

    /** Returns the path with the home folder in place of a leading tilde. */
    public static String expand(String path) {
        return beginsWithTilde(path) && !Files.isDirectory(Path.of(TILDE))
                ? System.getProperty("user.home") + path.substring(TILDE.length())
                : path;
    }

    /** Returns a warning if {@link #expand} has left the tilde in one of these paths. */
    public static Optional<String> warning(Stream<@Nullable String> expandedPaths) {
        return expandedPaths
                .filter(Objects::nonNull)
                .filter(HomePath::beginsWithTilde)
                .findFirst()
                .map(path ->
                        path
                                + " is not in your home folder, because the current folder has a"
                                + " folder that is named ~. To change that, stop the programs that"
                                + " use it, rename it with \"mv ./~ moved\", and move what you need"
                                + " from there into your home folder. Never type \"rm -r ~\", which"
                                + " would delete your home folder.");
    }

    private static boolean beginsWithTilde(String path) {
        return path.equals(TILDE)
                || path.startsWith(TILDE + "/")
                || path.startsWith(TILDE + File.separator);
    }
}
