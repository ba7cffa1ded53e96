package dev.minidynamo.process.jvm;

import dev.minidynamo.process.JavaOptionVariables;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;

/**
 * Java's cache for an unpacked jar: its loaded classes (JEP 483), and on request the profiles of
 * its methods (JEP 515). {@link ClassCacheBuilder} creates it.
 *
 * <p>Java does not always notice that the jars have changed (JDK-8377932). So the path of a cache
 * has the checksum of its program.
 *
 * <p>A node starts without the cache if it is missing, does not suit this Java, or is damaged. Only
 * the image, whose files do not change, skips the check for damage.
 */
record JvmClassCache(Path jar, Path file) {

    /** What a cache contains. */
    enum Content {
        /** Shortens a node's start, and is recorded quickly. */
        CLASSES,
        /** Also lets a node optimise its busy methods without observing them first. */
        PROFILES
    }

    private static final String JAVA_HOME = System.getProperty("java.home");

    /** Whether Java has accepted a cache together with the options in the environment. */
    private static final Map<Path, Boolean> FITS_ENVIRONMENT = new ConcurrentHashMap<>();

    /** Returns the cache that an installation package includes in its own Java runtime. */
    static JvmClassCache ofPackage(Path jar) {
        String name = Objects.requireNonNull(jar.getParent()).getFileName() + ".aot";
        return new JvmClassCache(jar, Path.of(JAVA_HOME, "lib", name));
    }

    /** Returns the cache in the folder of the jar. A cache is valid only for one build of Java. */
    static JvmClassCache beside(Path jar, Content content) {
        String name = content.name().toLowerCase(Locale.ROOT) + suffixFor(JAVA_HOME);
        return new JvmClassCache(jar, jar.resolveSibling(name));
    }

    /**
     * Returns the suffix of the file names of caches. It identifies the build of Java that is now
     * installed in {@code javaHome}.
     */
    static String suffixFor(String javaHome) {
        int build =
                Objects.hash(
                        javaHome,
                        readOrEmpty(Path.of(javaHome, "release")),
                        Path.of(javaHome, "lib", "modules").toFile().length());
        return "-" + Integer.toHexString(build) + ".aot";
    }

    /**
     * Returns the possible caches that have at least this content, the best first. Their files may
     * not exist.
     */
    static List<JvmClassCache> withAtLeast(Path jar, Content content) {
        JvmClassCache profiles = beside(jar, Content.PROFILES);
        return content == Content.PROFILES
                ? List.of(profiles, ofPackage(jar))
                : List.of(profiles, ofPackage(jar), beside(jar, content));
    }

    /**
     * Returns the Java options for the best cache of a jar, or none if it has no usable one. If
     * other options make the cache invalid, such as a heap above 32 GiB, Java starts without it.
     */
    static List<String> bestOptions(Path jar) {
        return withAtLeast(jar, Content.CLASSES).stream()
                .filter(cache -> cache.isIntact() && cache.fitsEnvironment())
                .findFirst()
                .map(JvmClassCache::options)
                .orElse(List.of());
    }

    private List<String> options() {
        return List.of("-XX:AOTCache=" + file, "-Xlog:aot*=off,cds*=off");
    }

    /**
     * Whether Java accepts this cache together with the options in the environment. With some
     * options, such as {@code -Xshare:off}, a node with a cache would not start.
     */
    private boolean fitsEnvironment() {
        Map<String, String> variables = JavaOptionVariables.ofNodes();
        try {
            if (!variables.isEmpty() && !FITS_ENVIRONMENT.containsKey(file)) {
                FITS_ENVIRONMENT.put(file, isAccepted(variables));
            }
            return FITS_ENVIRONMENT.getOrDefault(file, true);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether Java starts with the cache and these environment variables. */
    boolean isAccepted(Map<String, String> variables) throws IOException {
        List<String> arguments = new ArrayList<>(options());
        arguments.addAll(List.of("-XX:AOTMode=on", "-cp", jar.toString(), "-version"));
        ProcessBuilder java =
                ClassCacheBuilder.java(arguments).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        java.environment().putAll(variables);
        return ClassCacheBuilder.succeeds(java, _ -> {});
    }

    /** Whether the cache exists and matches its checksum. Java may crash on a damaged cache. */
    boolean isIntact() {
        try {
            return Files.readString(companion(".crc")).equals(checksumOf(file));
        } catch (IOException missing) {
            return false;
        }
    }

    boolean isUsable() throws IOException {
        return isIntact() && isAccepted(Map.of());
    }

    /**
     * Replaces this cache with a newly created file. Processes that use the old file keep it open.
     */
    void replaceWith(Path created) throws IOException {
        boolean _ = created.toFile().setWritable(true); // Java creates it read-only
        Files.writeString(companion(".crc"), checksumOf(created));
        Files.writeString(companion(".home"), JAVA_HOME);
        Files.move(created, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Deletes the caches of each Java that has been updated or removed, and the cache of classes if
     * there are profiles.
     */
    static void deleteObsolete(Path jar) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Objects.requireNonNull(jar.getParent()), "*.aot")) {
            for (Path file : files) {
                JvmClassCache cache = new JvmClassCache(jar, file);
                if (!file.toString().endsWith(suffixFor(readOrEmpty(cache.companion(".home"))))) {
                    cache.delete();
                }
            }
        }
        JvmClassCache classes = beside(jar, Content.CLASSES);
        if (Files.exists(classes.file) && beside(jar, Content.PROFILES).isUsable()) {
            classes.delete();
        }
    }

    /**
     * Deletes this cache. Windows refuses this while a node uses the file; a later start then
     * deletes it.
     */
    private void delete() throws IOException {
        if (file.toFile().delete()) {
            Files.deleteIfExists(companion(".crc"));
            Files.deleteIfExists(companion(".home"));
        }
    }

    /**
     * Returns a file that accompanies the cache: {@code .crc} has its checksum, and {@code .home}
     * has the folder of the Java that created it.
     */
    private Path companion(String extension) {
        return Path.of(file + extension);
    }

    private static String readOrEmpty(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "";
        }
    }

    private static String checksumOf(Path file) throws IOException {
        CRC32C checksum = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 18);
        try (FileChannel in = FileChannel.open(file)) {
            while (in.read(buffer.clear()) >= 0) {
                checksum.update(buffer.flip());
            }
        }
        return Long.toHexString(checksum.getValue());
    }
}
