package dev.minidynamo.process.jvm;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the classes of this process come from, and which of them start the program. */
public final class ProgramClassPath {

    /** The class that loads the program. A node that runs from a class path starts with it. */
    static final String LOADER = "dev.minidynamo.cli.launch.UnpackedProgramLoader";

    /** The class that the loader calls. */
    public static final String MAIN_COMMAND = "dev.minidynamo.cli.servers.MainCommand";

    private static final String CLASS_PATH = "java.class.path";

    /** The system property with the original class path, if this process runs from a copy. */
    private static final String ORIGINAL = "original-class-path";

    private ProgramClassPath() {}

    /** Returns the class path with which this process was started. */
    static String original() {
        String original = System.getProperty(ORIGINAL);
        return original == null ? current() : original;
    }

    /** Returns the class path from which this process loads its classes. */
    public static String current() {
        return expanded(System.getProperty(CLASS_PATH));
    }

    /**
     * Replaces each jar that has nothing but a manifest by the files that it names. IDEs shorten a
     * long class path with such a jar.
     */
    static String expanded(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .flatMap(entry -> filesNamedBy(entry).stream())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> filesNamedBy(String entry) {
        File file = new File(entry);
        try (JarFile jar = new JarFile(file, false)) {
            boolean hasContent =
                    jar.stream()
                            .anyMatch(part ->
                                    !part.isDirectory()
                                            && !part.getName().equals(JarFile.MANIFEST_NAME));
            Manifest manifest = hasContent ? null : jar.getManifest();
            String urls =
                    manifest == null
                            ? null
                            : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return urls == null
                    ? List.of(entry)
                    : Stream.of(urls.strip().split("\\s+"))
                            .map(url -> Path.of(file.toURI().resolve(url)).toString())
                            .toList();
        } catch (IOException | IllegalArgumentException | FileSystemNotFoundException notSuchAJar) {
            return List.of(entry);
        }
    }

    /** Records that this process runs from an unpacked copy from now on. */
    public static void switchTo(Path jar) {
        System.setProperty(ORIGINAL, current());
        System.setProperty(CLASS_PATH, jar.toString()); // libraries read it
    }
}
