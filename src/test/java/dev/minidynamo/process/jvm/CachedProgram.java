package dev.minidynamo.process.jvm;

import dev.minidynamo.system.support.RealProcess;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The jar under test, unpacked and with a cache of its classes. */
public final class CachedProgram {

    private static List<String> options;

    private CachedProgram() {}

    /** Returns the plain jar that the program makes of this class path. */
    public static Path unpack(String classPath) {
        return Objects.requireNonNull(UnpackedProgramCache.unpackedJar(classPath));
    }

    /**
     * Returns the Java options with which a dashboard runs its nodes. The first call creates the
     * cache.
     */
    public static synchronized List<String> options() {
        if (options == null) {
            String packed = RealProcess.jar().toString();
            try {
                new ClassCacheBuilder(List.of(), JvmClassCache.Content.PROFILES, _ -> {})
                        .recordIfMissing(unpack(packed), _ -> {});
            } catch (IOException e) {
                throw new UncheckedIOException("The start cache was not created.", e);
            }
            options = NodeCommandLine.program(packed, packed);
        }
        return options;
    }
}
