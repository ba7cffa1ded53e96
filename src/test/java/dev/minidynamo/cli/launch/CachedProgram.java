package dev.minidynamo.cli.launch;

import dev.minidynamo.system.support.RealProcess;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The jar under test as a dashboard runs its nodes: unpacked, and with the start cache. */
public final class CachedProgram {

    private static List<String> options;

    private CachedProgram() {}

    /** Returns the Java options that run it. The first call creates the cache. */
    public static synchronized List<String> options() {
        if (options == null) {
            String packed = RealProcess.jar().toString();
            Path jar = Objects.requireNonNull(UnpackedProgramCache.unpackedJar(packed));
            try {
                new JvmClassCache(jar).create();
            } catch (IOException e) {
                throw new IllegalStateException("The start cache was not created.", e);
            }
            options = NodeCommandLine.program(packed, packed);
        }
        return options;
    }
}
