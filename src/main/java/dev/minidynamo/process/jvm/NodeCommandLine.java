package dev.minidynamo.process.jvm;

import com.sun.management.OperatingSystemMXBean;

import dev.minidynamo.config.OperatingSystem;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.unit.DataSize;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the command that runs this program as a child process. */
public final class NodeCommandLine {

    private static final Logger LOG = LoggerFactory.getLogger(NodeCommandLine.class);

    /**
     * The number of processors from which a node uses the garbage collector G1. With fewer
     * processors, the background threads of G1 would compete with the requests.
     */
    private static final int MANY_PROCESSORS = 8;

    /**
     * The limit of the part of the heap for new objects. Java would let it grow to a third of the
     * heap, and a busy node would use all of it.
     */
    private static final DataSize MAX_YOUNG_HEAP = DataSize.ofMegabytes(32);

    /**
     * The options of every node that this program starts. The image and Kubernetes read the same
     * file.
     */
    private static final List<String> FIXED_OPTIONS = readOptions("/java.options");

    /** Options that a child inherits; the container image and spring-boot:run set them. */
    private static final Pattern INHERITED = Pattern.compile("-XX:(AOTCache|TieredStopAtLevel)=");

    private static final List<String> OPTIONS =
            ManagementFactory.getRuntimeMXBean().getInputArguments();
    private static final InheritedSystemProperties PROPERTIES =
            new InheritedSystemProperties(OPTIONS);

    /** The unpacked jar from which a node was started last, by its original class path. */
    private static final Map<String, Path> LAST_COMPLETE = new ConcurrentHashMap<>();

    private NodeCommandLine() {}

    /**
     * Returns the command, without a node's arguments, for the version of the program that this
     * process runs. That version has been checked when this process started.
     */
    public static List<String> ofRunningVersion(@Nullable String heap) {
        String original = ProgramClassPath.original();
        String own = ProgramClassPath.current();
        return command(
                heap,
                own.equals(original) ? program(original, own) : unpacked(original, Path.of(own)));
    }

    /**
     * Returns the command, without a node's arguments, for the version that is installed now. A
     * build or an upgrade may have replaced the version that this process runs.
     */
    public static List<String> ofInstalledVersion(@Nullable String heap) {
        return command(heap, program(ProgramClassPath.original(), ProgramClassPath.current()));
    }

    /** Appends a node's arguments to a command. */
    public static List<String> withArguments(List<String> command, List<String> arguments) {
        return Stream.concat(command.stream(), quoted(arguments, OperatingSystem.CURRENT).stream())
                .toList();
    }

    private static List<String> command(@Nullable String givenHeap, List<String> program) {
        String heap = givenHeap == null ? heapOn(machineBytes()) : givenHeap;
        List<String> command = new ArrayList<>();
        command.add(java());
        command.addAll(PROPERTIES.arguments());
        command.addAll(jvmFlags(heap, Runtime.getRuntime().availableProcessors()));
        OPTIONS.stream()
                .filter(option -> INHERITED.matcher(option).lookingAt())
                .forEach(command::add);
        command.addAll(program);
        return command;
    }

    /**
     * Returns the arguments in the form in which {@link ProcessBuilder} delivers them unchanged.
     */
    static List<String> quoted(List<String> arguments, OperatingSystem system) {
        return system == OperatingSystem.WINDOWS
                ? arguments.stream().map(WindowsArguments::quoted).toList()
                : arguments;
    }

    /** Returns the jar from which a node was started last, or null if that was no unpacked copy. */
    static @Nullable Path lastUnpackedJar() {
        return LAST_COMPLETE.get(ProgramClassPath.original());
    }

    /**
     * Whether this process was started with a class cache, as in the container image. Its nodes
     * inherit that cache.
     */
    static boolean wasGivenCache() {
        return OPTIONS.stream().anyMatch(option -> option.startsWith("-XX:AOTCache="));
    }

    /** Returns the Java of this process, or the one on the PATH if an update has removed it. */
    static String java() {
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        return Files.isDirectory(bin) ? bin.resolve("java").toString() : "java";
    }

    /**
     * Returns the default heap: a twelfth of the memory, but at least 256 MiB and at most 2 GiB.
     * Three nodes then leave most of a laptop's memory free.
     */
    static String heapOn(long machineBytes) {
        return Math.clamp((machineBytes / 12) >> 20, 256, 2048) + "m";
    }

    /** Returns the memory of the machine, or the memory limit of the container. */
    private static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                .getTotalMemorySize();
    }

    /**
     * Returns the Java options that name the program to run. This is normally the program that is
     * now on the class path {@code original}, which may be a newer version than this process. If
     * that program is incomplete or cannot be unpacked, the options name the last complete version.
     * If there is none, they name the program on the class path {@code own}.
     */
    static List<String> program(String original, String own) {
        Path jar = UnpackedProgramCache.unpackedJar(original);
        if (jar == null) {
            jar = LAST_COMPLETE.get(original);
            if (jar == null || !Files.exists(jar)) {
                boolean deleted = isJar(own) && !Files.exists(Path.of(own));
                return withoutCache(deleted ? original : own);
            }
            LOG.warn(
                    "The program is incomplete, as after a failed build, or cannot be"
                            + " unpacked. The node starts from the last complete one.");
        }
        return unpacked(original, jar);
    }

    private static List<String> unpacked(String original, Path jar) {
        LAST_COMPLETE.put(original, jar);
        UnpackedProgramCache.keep(jar);
        List<String> options = new ArrayList<>(JvmClassCache.bestOptions(jar));
        options.addAll(List.of("-jar", jar.toString()));
        return options;
    }

    private static List<String> withoutCache(String classPath) {
        return isJar(classPath)
                ? List.of("-jar", classPath)
                : List.of("-cp", classPath, ProgramClassPath.LOADER);
    }

    private static boolean isJar(String classPath) {
        return classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator);
    }

    /** Returns the Java options of a node. */
    static List<String> jvmFlags(String heap, int processors) {
        long third = DataSize.parse(heap.toUpperCase(Locale.ROOT) + "B").toBytes() / 3;
        long young = Math.min(third, MAX_YOUNG_HEAP.toBytes());
        List<String> flags = new ArrayList<>(FIXED_OPTIONS);
        flags.add("-Xmx" + heap);
        // The initial heap is large enough for the part for new objects to have its full size from
        // the start.
        flags.add("-Xms" + 3 * young);
        flags.add("-XX:MaxNewSize=" + young);
        flags.add(collector(processors));
        return flags;
    }

    /** Reads an argument file of Java that has one option on each line. */
    private static List<String> readOptions(String resource) {
        try {
            return new ClassPathResource(resource, NodeCommandLine.class)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("-"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the garbage collector. With few processors, the serial one is cheapest. */
    private static String collector(int processors) {
        return processors < MANY_PROCESSORS ? "-XX:+UseSerialGC" : "-XX:+UseG1GC";
    }
}
