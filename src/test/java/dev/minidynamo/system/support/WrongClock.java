package dev.minidynamo.system.support;

import dev.minidynamo.ExternalProgram;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Sets the wall clock of one process off, by way of libfaketime. */
public final class WrongClock {

    private static final String LIBRARY = "libfaketimeMT.so.1";

    private static final String DESCRIPTION = "libfaketime (apt install libfaketime)";

    private WrongClock() {}

    /** The environment of a process whose wall clock is off by {@code seconds}. */
    public static Map<String, String> environment(int seconds) {
        return Map.of(
                "LD_PRELOAD",
                library(),
                "FAKETIME",
                "%+ds".formatted(seconds),
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                // Otherwise Java would consider the jar changed, and ignore its class cache.
                "NO_FAKE_STAT",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                // FAKETIME_FORCE_MONOTONIC_FIX is switched off, because it would make every wait of
                // the process last longer.
                "0");
    }

    /** Returns the path of libfaketime below /usr/lib. Skips the test if the library is missing. */
    private static String library() {
        try (Stream<Path> files = Files.find(Path.of("/usr/lib"), 3, WrongClock::isLibrary)) {
            return files.map(Path::toString)
                    .findFirst()
                    .orElseGet(() -> ExternalProgram.missing(DESCRIPTION));
        } catch (IOException | UncheckedIOException e) {
            return ExternalProgram.missing(DESCRIPTION);
        }
    }

    private static boolean isLibrary(Path path, Object attributes) {
        return path.endsWith(LIBRARY);
    }
}
