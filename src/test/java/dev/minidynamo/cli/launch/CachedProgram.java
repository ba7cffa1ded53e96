package dev.minidynamo.cli.launch;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.minidynamo.system.support.RealProcess;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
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
            // The other JVM of the tests waits here, instead of creating the cache too.
            try (FileChannel file = FileChannel.open(Path.of(packed + ".lock"), CREATE, WRITE);
                    FileLock _ = file.lock()) {
                new JvmClassCache(jar).create();
            } catch (IOException e) {
                throw new IllegalStateException("The start cache was not created.", e);
            }
            options = NodeCommandLine.program(packed, packed);
        }
        return options;
    }
}
