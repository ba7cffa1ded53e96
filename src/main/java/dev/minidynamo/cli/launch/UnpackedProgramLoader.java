package dev.minidynamo.cli.launch;

import dev.minidynamo.process.jvm.ProgramClassPath;
import dev.minidynamo.process.jvm.UnpackedProgramCache;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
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
        Class.forName(ProgramClassPath.APPLICATION, true, classes)
                .getMethod("main", String[].class)
                .invoke(null, (Object) args);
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
