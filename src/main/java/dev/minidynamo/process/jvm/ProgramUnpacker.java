package dev.minidynamo.process.jvm;

import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;

/**
 * The classes, resources and libraries of the program, as read from Spring Boot's packed jar or
 * from a class path. They can be written to a folder in the form that Java loads fastest: a plain
 * jar whose manifest names the libraries beside it.
 */
final class ProgramUnpacker implements Closeable {

    /** The name of the plain jar. */
    static final String JAR = "mini-dynamo.jar";

    private static final String CLASSES = "BOOT-INF/classes/";
    private static final String LIBRARIES = "BOOT-INF/lib/";
    private static final String PROGRAM_PACKAGES = "dev/minidynamo/";

    /** The tag of a class in the constant pool of a class file (JVMS §4.4.1). */
    private static final int CONSTANT_CLASS = 7;

    /** A file that names a class of Spring Boot's loader, which the plain jar does not contain. */
    private static final String LOADER = "META-INF/services/java.nio.file.spi.FileSystemProvider";

    /**
     * The modification time of all unpacked jars. Java compares it with the time that is recorded
     * in a class cache. The time is fixed, so that the cache of a package fits the jars no matter
     * which copy of the program was unpacked first.
     */
    private static final FileTime FILE_TIME = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));

    private interface Opener {
        InputStream open() throws IOException;
    }

    private record Content(long size, long crc, Opener opener) {

        static final Content FOLDER = new Content(0, 0, InputStream::nullInputStream);

        static Content of(Path file) throws IOException {
            Opener opener = () -> Files.newInputStream(file);
            return new Content(
                    Files.size(file), copy(opener, OutputStream.nullOutputStream()), opener);
        }

        /** Writes the content. Fails if the content has changed since its checksum was computed. */
        void writeTo(OutputStream out) throws IOException {
            if (copy(opener, out) != crc) {
                throw new IOException("the program has changed while it was being unpacked");
            }
        }

        /** Copies the bytes, and returns their CRC. */
        private static long copy(Opener opener, OutputStream out) throws IOException {
            try (CheckedInputStream in = new CheckedInputStream(opener.open(), new CRC32())) {
                in.transferTo(out);
                return in.getChecksum().getValue();
            }
        }
    }

    private final Map<String, Content> classes = new LinkedHashMap<>();
    private final Map<String, Content> libraries = new LinkedHashMap<>();
    private final Attributes attributes = new Attributes();
    private final @Nullable JarFile packed;

    private ProgramUnpacker(@Nullable JarFile packed) {
        this.packed = packed;
    }

    /** Returns the files on a class path; null if it is a single plain jar, which needs no copy. */
    static @Nullable ProgramUnpacker read(String classPath) throws IOException {
        List<Path> entries = Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
        if (entries.size() > 1 || Files.isDirectory(entries.getFirst())) {
            return ofClassPath(entries);
        }
        JarFile jar = new JarFile(entries.getFirst().toFile(), false);
        if (jar.getEntry(CLASSES) == null) {
            jar.close();
            return null;
        }
        return ofPackedJar(jar);
    }

    private static ProgramUnpacker ofPackedJar(JarFile jar) throws IOException {
        ProgramUnpacker files = new ProgramUnpacker(jar);
        Attributes manifest = jar.getManifest().getMainAttributes();
        files.attributes.putAll(manifest);
        files.attributes.put(Attributes.Name.MAIN_CLASS, manifest.getValue("Start-Class"));
        for (JarEntry entry : Collections.list(jar.entries())) {
            String name = entry.getName();
            Content content =
                    new Content(entry.getSize(), entry.getCrc(), () -> jar.getInputStream(entry));
            if (name.startsWith(LIBRARIES) && !entry.isDirectory()) {
                files.addLibrary(name.substring(LIBRARIES.length()), content);
            } else if (name.startsWith(CLASSES)) {
                files.addClass(name.substring(CLASSES.length()), content);
            } else if (name.startsWith("META-INF/")) {
                files.addClass(name, content);
            }
        }
        return files;
    }

    private static ProgramUnpacker ofClassPath(List<Path> entries) throws IOException {
        ProgramUnpacker files = new ProgramUnpacker(null);
        files.attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        files.attributes.put(Attributes.Name.MAIN_CLASS, ProgramClassPath.LOADER);
        for (Path entry : entries) {
            if (Files.isDirectory(entry)) {
                files.addFolder(entry);
            } else if (Files.exists(entry)) {
                files.addLibrary(String.valueOf(entry.getFileName()), Content.of(entry));
            }
        }
        return files;
    }

    private void addFolder(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root).skip(1).sorted()) {
            for (Path file : all.toList()) {
                String name = root.relativize(file).toString().replace(File.separatorChar, '/');
                if (Files.isDirectory(file)) {
                    addClass(name + "/", Content.FOLDER); // Spring's component scan needs folders
                } else {
                    addClass(name, Content.of(file));
                }
            }
        }
    }

    private void addClass(String name, Content content) {
        if (!name.isEmpty() && !name.equals(JarFile.MANIFEST_NAME) && !name.equals(LOADER)) {
            classes.putIfAbsent(name, content);
        }
    }

    /** Adds a library under a name that is unique, and needs no escaping in a manifest. */
    private void addLibrary(String name, Content content) {
        libraries.put(libraries.size() + "-" + name.replaceAll("[^\\w.-]", "_"), content);
    }

    /** Returns a checksum of the manifest, and of the names and contents of all files. */
    String checksum() {
        StringBuilder all = new StringBuilder(attributes.entrySet().toString());
        for (Map<String, Content> files : List.of(classes, libraries)) {
            files.forEach((name, content) ->
                    all.append(name)
                            .append(' ')
                            .append(content.size())
                            .append(' ')
                            .append(content.crc())
                            .append('\n'));
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Whether the classes that start the program are there. A build deletes them first. */
    boolean hasMainClasses() {
        return Stream.of(ProgramClassPath.LOADER, ProgramClassPath.MAIN_COMMAND)
                .allMatch(name -> classes.containsKey(name.replace('.', '/') + ".class"));
    }

    /**
     * Fails if a class of the program refers to another class of the program that is missing. A
     * failed compilation writes only some of the classes.
     */
    private void requireAllClasses() throws IOException {
        for (Map.Entry<String, Content> file : classes.entrySet()) {
            if (file.getKey().startsWith(PROGRAM_PACKAGES) && file.getKey().endsWith(".class")) {
                for (String used : classesUsedBy(file.getValue())) {
                    if (used.startsWith(PROGRAM_PACKAGES)
                            && !classes.containsKey(used + ".class")) {
                        throw new IOException(used + " has not been compiled");
                    }
                }
            }
        }
    }

    private static List<String> classesUsedBy(Content classFile) throws IOException {
        try (InputStream in = classFile.opener().open()) {
            ClassReader reader = new ClassReader(in);
            char[] buffer = new char[reader.getMaxStringLength()];
            return IntStream.range(1, reader.getItemCount())
                    .map(reader::getItem)
                    .filter(offset -> offset > 0 && reader.readByte(offset - 1) == CONSTANT_CLASS)
                    .mapToObj(offset -> reader.readUTF8(offset, buffer))
                    .toList();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("a class is still being written", e);
        }
    }

    /** Writes the plain jar and the libraries into an empty folder, if the program is complete. */
    void writeTo(Path folder) throws IOException {
        if (packed == null) {
            requireAllClasses();
        }
        for (Map.Entry<String, Content> library : libraries.entrySet()) {
            try (OutputStream out = Files.newOutputStream(folder.resolve(library.getKey()))) {
                library.getValue().writeTo(out);
            }
        }
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putAll(attributes);
        manifest.getMainAttributes()
                .put(Attributes.Name.CLASS_PATH, String.join(" ", libraries.keySet()));
        try (OutputStream file =
                        new BufferedOutputStream(Files.newOutputStream(folder.resolve(JAR)));
                JarOutputStream jar = new JarOutputStream(file, manifest)) {
            jar.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, Content> entry : classes.entrySet()) {
                jar.putNextEntry(new JarEntry(entry.getKey()));
                entry.getValue().writeTo(jar);
            }
        }
        setTimes(folder);
    }

    private static void setTimes(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FILE_TIME);
            }
        }
    }

    /**
     * Whether a folder has all that {@link #writeTo} writes. A power failure, or a program that
     * deletes old files, can leave only a part.
     */
    boolean areIn(Path folder) {
        try (JarFile _ = new JarFile(folder.resolve(JAR).toFile(), false)) {
            return libraries.entrySet().stream()
                    .allMatch(library ->
                            folder.resolve(library.getKey()).toFile().length()
                                    == library.getValue().size());
        } catch (IOException missing) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        if (packed != null) {
            packed.close();
        }
    }
}
