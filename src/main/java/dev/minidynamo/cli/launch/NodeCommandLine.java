package dev.minidynamo.cli.launch;

import com.sun.management.OperatingSystemMXBean;

import dev.minidynamo.cli.launch.ClassCacheRecorder.Content;
import dev.minidynamo.server.config.OperatingSystem;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.util.unit.DataSize;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Builds the command that runs this program as a child process.
 *
 * <p>The command uses the Java installation of this process, not the {@code java} on the {@code
 * PATH}. That one could be too old. {@code Launcher} would then start the node as another process,
 * and this process would control only the launcher.
 */
public final class NodeCommandLine {

    /** With fewer, the background threads of G1 would compete with the requests. */
    private static final int MANY_PROCESSORS = 8;

    /**
     * The limit of the part of the heap for new objects. Java would let it grow to a third of the
     * heap, and a busy node would use all of it.
     */
    private static final DataSize MAX_YOUNG_HEAP = DataSize.ofMegabytes(32);

    /**
     * Four times Java's usual thresholds for its optimising compiler. It then leaves out most code
     * that runs only during the start. With higher thresholds, a node would need minutes of load to
     * reach its full speed.
     */
    private static final List<String> LATE_OPTIMISATION =
            List.of(
                    "-XX:Tier4InvocationThreshold=20000",
                    "-XX:Tier4MinInvocationThreshold=2400",
                    "-XX:Tier4CompileThreshold=60000",
                    "-XX:Tier4BackEdgeThreshold=160000");

    /**
     * About half of Java's usual limits for copying a method into its callers. This halves the work
     * of the optimising compiler, which competes with the first requests for the processors.
     */
    private static final List<String> LESS_INLINING =
            List.of("-XX:FreqInlineSize=150", "-XX:InlineSmallCode=1000");

    /**
     * With a profile from the {@link JvmClassCache}, Java would optimise a method after 2,048
     * calls, and so most of them at once. With eight times as many, it begins with the busiest, and
     * leaves more time to the start and to the first requests.
     */
    static final List<String> BUSIEST_FIRST =
            List.of("-XX:Tier2InvokeNotifyFreqLog=14", "-XX:Tier2BackedgeNotifyFreqLog=18");

    /** Options that a child inherits; the container image and spring-boot:run set them. */
    private static final Pattern INHERITED = Pattern.compile("-XX:(AOTCache|TieredStopAtLevel)=");

    static final List<String> OPTIONS = ManagementFactory.getRuntimeMXBean().getInputArguments();
    private static final InheritedSystemProperties PROPERTIES =
            new InheritedSystemProperties(OPTIONS);

    /** The unpacked jar from which a node was started last, by its original class path. */
    private static final Map<String, Path> LAST_COMPLETE = new ConcurrentHashMap<>();

    private NodeCommandLine() {}

    public static List<String> ofThisProgram(@Nullable String givenHeap, List<String> arguments) {
        String heap = givenHeap == null ? heapOn(machineBytes()) : givenHeap;
        List<String> command = new ArrayList<>();
        command.add(java());
        command.addAll(PROPERTIES.arguments());
        command.addAll(jvmFlags(heap, Runtime.getRuntime().availableProcessors()));
        command.addAll(BUSIEST_FIRST);
        OPTIONS.stream()
                .filter(option -> INHERITED.matcher(option).lookingAt())

                // The cache of this copy would not suit a node of a newer version.
                .filter(option ->
                        !UnpackedProgramLoader.runsFromCopy() || !option.startsWith("-XX:AOTCache"))
                .forEach(command::add);
        command.addAll(
                program(
                        UnpackedProgramLoader.originalClassPath(),
                        UnpackedProgramLoader.classPath()));
        command.addAll(quoted(arguments, OperatingSystem.CURRENT));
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

    /** Creates the {@link JvmClassCache} of the nodes in the background, for later commands. */
    public static void createClassCacheLater() {
        Path jar = LAST_COMPLETE.get(UnpackedProgramLoader.originalClassPath());
        if (jar != null) {
            // Profiles serve only the optimising compiler. The classes come first, so that the
            // first restart of a node need not wait for the whole training.
            ClassCacheRecorder.recordLater(
                    jar,
                    OPTIONS.contains("-XX:TieredStopAtLevel=1")
                            ? List.of(Content.CLASSES)
                            : List.of(Content.CLASSES, Content.PROFILES));
        }
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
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
     * Returns the options that run the program which is on the class path {@code original} now; it
     * may have been replaced by a new version. If that is incomplete or cannot be unpacked, they
     * run the last complete version, or else the program on the class path {@code own}.
     */
    static List<String> program(String original, String own) {
        Path jar = UnpackedProgramCache.unpackedJar(original);
        if (jar == null) {
            jar = LAST_COMPLETE.get(original);
            if (jar == null || !Files.exists(jar)) {
                boolean deleted = isJar(own) && !Files.exists(Path.of(own));
                return withoutCache(deleted ? original : own);
            }
            // A static logger would start Logback before RelaunchWithCache replaces the process.
            LoggerFactory.getLogger(NodeCommandLine.class)
                    .warn(
                            "The program is incomplete, as after a failed build, or cannot be"
                                    + " unpacked. The node starts from the last complete one.");
        }
        LAST_COMPLETE.put(original, jar);
        UnpackedProgramCache.keep(jar);
        List<String> options = new ArrayList<>(JvmClassCache.bestOptions(jar));
        options.addAll(List.of("-jar", jar.toString()));
        return options;
    }

    private static List<String> withoutCache(String classPath) {
        return isJar(classPath)
                ? List.of("-jar", classPath)
                : List.of("-cp", classPath, UnpackedProgramLoader.class.getName());
    }

    private static boolean isJar(String classPath) {
        return classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator);
    }

    /** Returns the Java options of a node. */
    static List<String> jvmFlags(String heap, int processors) {
        long third = DataSize.parse(heap.toUpperCase(Locale.ROOT) + "B").toBytes() / 3;
        long young = Math.min(third, MAX_YOUNG_HEAP.toBytes());
        List<String> flags =
                new ArrayList<>(
                        List.of(
                                "-Xmx" + heap,
                                "-Xms" + 3 * young, // the part for new objects does not grow later
                                "-XX:MaxNewSize=" + young,
                                collector(processors),
                                "-XX:+UseCompactObjectHeaders",
                                // Avoids a full collection during the start.
                                "-XX:MetaspaceSize=64m",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-XX:-UsePerfData",
                                "-Dstdout.encoding=UTF-8", // the parent process reads UTF-8
                                "-Dstderr.encoding=UTF-8",
                                "--enable-native-access=ALL-UNNAMED"));
        flags.addAll(LATE_OPTIMISATION);
        flags.addAll(LESS_INLINING);
        return flags;
    }

    /** Returns the garbage collector. With few processors, the serial one is cheapest. */
    private static String collector(int processors) {
        return processors < MANY_PROCESSORS ? "-XX:+UseSerialGC" : "-XX:+UseG1GC";
    }
}
