package dev.minidynamo.cli.launch;

import dev.minidynamo.process.jvm.ProgramClassPath;
import dev.minidynamo.process.jvm.UnpackedProgramCache;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Properties;
import java.util.jar.JarFile;

/**
 * Loads a server from the unpacked program in {@link UnpackedProgramCache}. Other commands end
 * soon, so they run from the original.
 *
 * <p>The full name of this class must stay: a running dashboard restarts its nodes from a newer jar
 * only if it finds this class there.
 */
public final class UnpackedProgramLoader {

    private UnpackedProgramLoader() {}

    public static void main(String[] args) throws ReflectiveOperationException, IOException {
        chooseLaunchMechanism(System.getProperties());
        ClassLoader classes = UnpackedProgramLoader.class.getClassLoader();
        if (ProcessKind.of(args).isServer()) {
            Path jar = UnpackedProgramCache.unpackedJar(ProgramClassPath.current());
            if (jar != null) {
                UnpackedProgramCache.keep(jar);
                classes = switchTo(jar);
            }
            keepJarsOpen(classes);
        }
        Thread.currentThread().setContextClassLoader(classes);
        Class.forName(ProgramClassPath.MAIN_COMMAND, true, classes)
                .getMethod("run", String[].class)
                .invoke(null, (Object) args);
    }

    /**
     * Lets Java start processes without the helper program in its own folder. After an update of
     * Java, that helper refuses to work for a process that still runs (JDK-8325621), and an agent
     * could no longer restart its node. On macOS, the helper stays, because children that are
     * started without it can crash.
     *
     * <p>Java reads this property at the first call of {@link System#getenv}, so nothing may read
     * the environment before.
     */
    static void chooseLaunchMechanism(Properties system) {
        if ("Linux".equals(system.getProperty("os.name"))) {
            system.putIfAbsent("jdk.lang.Process.launchMechanism", "FORK");
        }
    }

    /** Makes the unpacked jar the class path of this process, and returns its class loader. */
    private static ClassLoader switchTo(Path jar) throws IOException {
        ProgramClassPath.switchTo(jar);
        // Spring Boot's URL handlers would still load classes from the original jar.
        System.clearProperty("java.protocol.handler.pkgs");
        URL.setURLStreamHandlerFactory(null);
        return new URLClassLoader(
                new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }

    /**
     * Opens all jars now, so that the server goes on working if the user empties the cache folder.
     * Java opens a jar a second time for the first resource that is read from it, and keeps it
     * open.
     */
    private static void keepJarsOpen(ClassLoader classes) throws IOException {
        for (URL manifest : Collections.list(classes.getResources(JarFile.MANIFEST_NAME))) {
            if (manifest.toString().startsWith("jar:file:")) {
                manifest.openConnection().connect();
            }
        }
    }
}
