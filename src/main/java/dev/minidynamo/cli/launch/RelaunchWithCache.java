package dev.minidynamo.cli.launch;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Gives a server that was started with {@code java -jar} the {@link JvmClassCache}, which halves
 * the work of its start. Java takes a cache only from its command line, so the process replaces
 * itself by a new Java (execv(3)). Unlike a child process, that one keeps the process id, the
 * signals and the exit status.
 *
 * <p>This is done only on Linux, and only if the user has given Java no options. Those could open a
 * port, hide a secret in a file, or not suit the cache.
 */
final class RelaunchWithCache {

    /** The options that {@link Launcher} and spring-boot:run give. */
    private static final Pattern OWN_OPTION =
            Pattern.compile(
                    "-Dlauncher\\.pid=.*|-Drun-by-maven=.*|-XX:TieredStopAtLevel=1|--enable-native-access=ALL-UNNAMED");

    private RelaunchWithCache() {}

    /** Returns only if this process has to go on without the cache. */
    static void attempt(Path jar, String... args) {
        List<String> given = NodeCommandLine.OPTIONS;
        if (!System.getProperty("os.name").equals("Linux")
                || !RelaunchWithCache.class.getModule().isNativeAccessEnabled()
                || !given.stream().allMatch(OWN_OPTION.asMatchPredicate())) {
            return;
        }
        List<String> cache = JvmClassCache.bestOptions(jar);
        List<String> command = new ArrayList<>(List.of(NodeCommandLine.java()));
        command.addAll(given);
        command.add(
                "-D" + UnpackedProgramLoader.ORIGINAL + "=" + UnpackedProgramLoader.classPath());
        command.addAll(cache);
        command.addAll(
                OptimisingCompilerSwitch.isNeededBy(args)
                        ? NodeCommandLine.BUSIEST_FIRST
                        : List.of(OptimisingCompilerSwitch.OPTION));
        command.addAll(
                List.of(
                        "-XX:+UseCompactObjectHeaders",
                        "-XX:MetaspaceSize=64m",
                        "--enable-native-access=ALL-UNNAMED",
                        "-jar",
                        jar.toString()));
        command.addAll(List.of(args));
        if (!cache.isEmpty()
                && canRepeat(
                        ArgumentCharsetDecoder.commandLine(),
                        command,
                        System.getProperty("sun.jnu.encoding"))) {
            replaceProcess(command);
        }
    }

    /**
     * Whether the arguments can be passed on. They cannot if some came from an argument file, which
     * may hold secrets, or if their encoding would change.
     */
    static boolean canRepeat(List<String> typed, List<String> command, String encoding) {
        int maxCharacter =
                encoding.equals("UTF-8") ? 0xfffc : 0x7f; // U+FFFD replaces invalid bytes
        return typed.stream().noneMatch(word -> word.startsWith("@"))
                && String.join("", command).chars().allMatch(c -> c <= maxCharacter);
    }

    @SuppressWarnings("restricted")
    private static void replaceProcess(List<String> command) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment words = arena.allocate(ADDRESS, command.size() + 1L); // ends with null
            for (int i = 0; i < command.size(); i++) {
                words.setAtIndex(ADDRESS, i, arena.allocateFrom(command.get(i)));
            }
            Linker linker = Linker.nativeLinker();
            MethodHandle execv =
                    linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("execv"),
                            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
            int _ = (int) execv.invokeExact(words.getAtIndex(ADDRESS, 0), words);
        } catch (Throwable unsupported) {
            // The start only takes longer.
        }
    }
}
