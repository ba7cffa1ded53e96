package dev.minidynamo.cli.launch;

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
    static final String APPLICATION = "dev.minidynamo.MiniDynamoApplication";

    private static final String CLASS_PATH = "java.class.path";

    /** The system property with the original class path, if this process runs from a copy. */
    private static final String ORIGINAL = "original-class-path";

    private UnpackedProgramLoader() {}

    public static void main(String[] args) throws ReflectiveOperationException, IOException {
        ClassLoader classes = UnpackedProgramLoader.class.getClassLoader();
        if (ProcessKind.of(args).isServer()) {
            Path jar = UnpackedProgramCache.unpackedJar(classPath());
            if (jar != null) {
                UnpackedProgramCache.keep(jar);
                classes = switchTo(jar);
            }
            keepJarsOpen(classes);
        }
        Thread.currentThread().setContextClassLoader(classes);
        Class.forName(APPLICATION, true, classes)
                .getMethod("main", String[].class)
                .invoke(null, (Object) args);
    }

    /** Returns the class path with which this process was started. */
    static String originalClassPath() {
        return System.getProperty(ORIGINAL, System.getProperty(CLASS_PATH));
    }

    /** Returns the class path from which this process loads its classes. */
    static String classPath() {
        return System.getProperty(CLASS_PATH);
    }

    /** Makes the unpacked jar the class path of this process, and returns its class loader. */
    private static ClassLoader switchTo(Path jar) throws IOException {
        System.setProperty(ORIGINAL, classPath());
        System.setProperty(CLASS_PATH, jar.toString()); // libraries read it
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
