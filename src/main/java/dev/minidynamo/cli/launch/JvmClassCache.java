package dev.minidynamo.cli.launch;

import dev.minidynamo.dashboard.process.JavaOptionVariables;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;

/**
 * Java's cache for an unpacked jar: its loaded classes (JEP 483), and usually the profiles of its
 * methods (JEP 515). {@link ClassCacheRecorder} creates it.
 *
 * <p>Java does not always notice that the jars have changed (JDK-8377932). So the path of a cache
 * has the checksum of its program.
 */
record JvmClassCache(Path jar, Path file) {

    /** Whether Java has accepted a cache together with the options in the environment. */
    private static final Map<Path, Boolean> FITS_ENVIRONMENT = new ConcurrentHashMap<>();

    /** Returns the cache that a package brings in its own Java. */
    static JvmClassCache ofPackage(Path jar) {
        String name = Objects.requireNonNull(jar.getParent()).getFileName() + ".aot";
        return new JvmClassCache(jar, Path.of(System.getProperty("java.home"), "lib", name));
    }

    static JvmClassCache withProfiles(Path jar) {
        return beside(jar, "profiles");
    }

    static JvmClassCache withoutProfiles(Path jar) {
        return beside(jar, "classes");
    }

    /** A cache is valid only for one build of Java. */
    private static JvmClassCache beside(Path jar, String name) {
        int java =
                Objects.hash(
                        System.getProperty("java.home"),
                        System.getProperty("java.vm.version"),
                        System.getProperty("os.arch"));
        return new JvmClassCache(
                jar, jar.resolveSibling(name + "-" + Integer.toHexString(java) + ".aot"));
    }

    /**
     * Returns the Java options for the best cache of a jar, or none if it has no usable one. If
     * other options make the cache invalid, such as a heap above 32 GiB, Java starts without it.
     */
    static List<String> bestOptions(Path jar) {
        for (JvmClassCache cache :
                List.of(withProfiles(jar), ofPackage(jar), withoutProfiles(jar))) {
            if (cache.isIntact() && cache.fitsEnvironment()) {
                return cache.options();
            }
        }
        return List.of();
    }

    private List<String> options() {
        return List.of("-XX:AOTCache=" + file, "-Xlog:aot*=off,cds*=off");
    }

    /** Some options in the environment, such as {@code -Xshare:off}, would end the start. */
    private boolean fitsEnvironment() {
        Map<String, String> variables = JavaOptionVariables.ofNodes();
        return variables.isEmpty()
                || FITS_ENVIRONMENT.computeIfAbsent(file, _ -> isAccepted(variables));
    }

    /** Whether Java starts with the cache and these environment variables. */
    boolean isAccepted(Map<String, String> variables) {
        List<String> arguments = new ArrayList<>(options());
        arguments.addAll(List.of("-XX:AOTMode=on", "-cp", jar.toString(), "-version"));
        ProcessBuilder java =
                ClassCacheRecorder.java(arguments).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        java.environment().putAll(variables);
        try {
            return ClassCacheRecorder.succeeds(java);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether the cache exists with its checksum. Java may crash on a damaged one. */
    boolean isIntact() {
        try {
            return Files.readString(checksumFile()).equals(checksumOf(file));
        } catch (IOException missing) {
            return false;
        }
    }

    boolean isUsable() {
        return isIntact() && isAccepted(Map.of());
    }

    /** Makes a new file this cache. Processes that use the old one keep it open. */
    void replaceWith(Path created) throws IOException {
        boolean _ = created.toFile().setWritable(true); // Java creates it read-only
        Files.writeString(checksumFile(), checksumOf(created));
        Files.move(created, file, StandardCopyOption.ATOMIC_MOVE);
    }

    void delete() throws IOException {
        Files.deleteIfExists(checksumFile());
        Files.deleteIfExists(file);
    }

    private Path checksumFile() {
        return Path.of(file + ".crc");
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
