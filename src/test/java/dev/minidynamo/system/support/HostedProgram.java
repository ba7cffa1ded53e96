package dev.minidynamo.system.support;

import dev.minidynamo.process.jvm.CachedProgram;

import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs servers and commands of the jar under test inside this JVM, with their real arguments,
 * sockets and files. They share their classes and compiled code, so a start costs a fraction of
 * that of a process.
 *
 * <p>A kill or pause takes effect between two tasks of the event loop, so it never tears a write.
 * All servers share one heap, one clock and the settings of the log, and commands see no variables.
 * A test of any of these needs a {@link RealProcess}.
 */
public final class HostedProgram {

    /**
     * With {@code -DrealProcesses}, everything runs as a process. So it does on Windows, which
     * could not delete the files that a killed node leaves open.
     */
    static final boolean ENABLED =
            !Boolean.getBoolean("realProcesses") && !OS.WINDOWS.isCurrentOs();

    private static final String HOSTED_PACKAGE = "dev.minidynamo.system.hosted.";

    private static JarLoader loader;

    private HostedProgram() {}

    /** Starts the program with these arguments and variables, and appends its output to a file. */
    public static RunningProgram start(
            List<String> arguments, Map<String, String> environment, Path log) {
        if (!ENABLED) {
            return RealProcess.startFast(ClusterPlan.JVM_FLAGS, arguments, environment, log);
        }
        try {
            return (RunningProgram)
                    loader().loadClass(HOSTED_PACKAGE + "HostedRun")
                            .getMethod("start", List.class, Map.class, Path.class)
                            .invoke(null, arguments, environment, log);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts the program without any variables. */
    public static RunningProgram start(List<String> arguments, Path log) {
        return start(arguments, Map.of(), log);
    }

    private static synchronized ClassLoader loader() {
        if (loader == null) {
            try {
                loader = new JarLoader(CachedProgram.unpack(RealProcess.jar().toString()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return loader;
    }

    /**
     * Loads the jar, and the package {@code hosted} beside it. Spring would otherwise find the
     * components and the libraries of the tests.
     */
    private static final class JarLoader extends URLClassLoader {

        private static final ClassLoader TESTS = HostedProgram.class.getClassLoader();

        /**
         * The classes that the tests and the package {@code hosted} share. They come from the class
         * loader of the tests.
         */
        private static final Set<String> SHARED =
                Set.of(RunningProgram.class.getName(), ThreadOutput.class.getName());

        static {
            registerAsParallelCapable();
        }

        JarLoader(Path jar) throws IOException {
            super(new URL[] {jar.toUri().toURL()}, getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (SHARED.contains(name)) {
                return TESTS.loadClass(name);
            }
            if (!name.startsWith(HOSTED_PACKAGE)) {
                return super.findClass(name);
            }
            try (InputStream file = TESTS.getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
