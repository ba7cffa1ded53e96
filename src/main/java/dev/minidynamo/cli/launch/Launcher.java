package dev.minidynamo.cli.launch;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The main class of the jar. If the current Java is too old, it looks for a newer installation and
 * runs the jar with that one; if there is none, it reports what is needed.
 *
 * <p>It is compiled for Java 17 so that old versions can run it. Therefore it loads the program,
 * which is compiled for a newer Java, by its class name.
 */
public final class Launcher {

    static final int NEEDED_JAVA = 25;

    private static final String PROGRAM = "dev.minidynamo.cli.launch.UnpackedProgramLoader";
    private static final String LAUNCHER_PID = "launcher.pid";
    private static final int NO_SUITABLE_JAVA = 2;
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");

    /** The options of a debugger and of JMX, whose ports this process has already taken. */
    private static final Pattern OPTIONS_WITH_PORTS =
            Pattern.compile("-agentlib:jdwp|-Xrunjdwp|-Dcom\\.sun\\.management\\.");

    /** The environment variables from which Java takes options. */
    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final String HOME_VARIABLES = "JAVA_HOME, JDK_HOME, JAVA25_HOME";
    private static final String FOLDERS =
            "/usr/lib/jvm, /usr/java, /opt, /Library/Java/JavaVirtualMachines,"
                    + " ~/Library/Java/JavaVirtualMachines, ~/.sdkman/candidates/java, ~/.jdks,"
                    + " C:/Program Files/Java, C:/Program Files/Eclipse Adoptium,"
                    + " C:/Program Files/Amazon Corretto, C:/Program Files/Microsoft,"
                    + " C:/Program Files/Zulu";

    private static @Nullable Process program;

    private Launcher() {}

    public static void main(String[] args) throws Exception {
        if (Runtime.version().feature() < NEEDED_JAVA) {
            System.exit(relaunch(args));
        }
        Long launcher = Long.getLong(LAUNCHER_PID);
        if (launcher != null) {
            endAfter(launcher, () -> System.exit(1));
        }
        Class.forName(PROGRAM).getMethod("main", String[].class).invoke(null, (Object) args);
    }

    private static int relaunch(String[] args) throws IOException, InterruptedException {
        Optional<Path> home = firstNewEnough(installations());
        if (home.isEmpty()) {
            System.err.println(noSuitableJava());
            return NO_SUITABLE_JAVA;
        }
        List<String> command = new ArrayList<>();
        command.add(home.get().resolve("bin/java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !OPTIONS_WITH_PORTS.matcher(option).lookingAt())
                .forEach(command::add);
        command.add("-D" + LAUNCHER_PID + "=" + ProcessHandle.current().pid());
        command.addAll(List.of("-jar", System.getProperty("java.class.path")));
        command.addAll(List.of(args));
        return start(command).waitFor();
    }

    /**
     * Starts the program. The lock delays {@link #end} until the program has started, so that a
     * signal during the start is also passed on.
     */
    private static synchronized Process start(List<String> command) throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(Launcher::end));
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment()
                .keySet()
                .removeAll(OPTION_VARIABLES); // the command already contains them
        program = builder.start();
        return program;
    }

    /** Passes a SIGTERM or SIGINT on to the program, and waits until it has ended. */
    private static synchronized void end() {
        if (program != null) {
            program.destroy();
            program.onExit().join();
        }
    }

    /**
     * Calls {@code end} when the launcher has ended. A launcher that was killed with SIGKILL cannot
     * pass the signal on.
     */
    static void endAfter(long launcher, Runnable end) {
        Thread watcher =
                new Thread(() -> {
                    ProcessHandle.of(launcher).ifPresent(process -> process.onExit().join());
                    end.run();
                });
        watcher.setDaemon(true);
        watcher.start();
    }

    /**
     * Returns the folder of a Java that is new enough and has a compiler. {@code course/Grade.java}
     * calls this method by its name.
     *
     * @throws IllegalStateException with a message for the user, if there is none
     */
    public static Path jdk() {
        return firstNewEnough(installations().filter(Launcher::hasCompiler))
                .orElseThrow(() -> new IllegalStateException(noSuitableJava()));
    }

    private static boolean hasCompiler(Path home) {
        return Stream.of("bin/javac", "bin/javac.exe").map(home::resolve).anyMatch(Files::exists);
    }

    static String noSuitableJava() {
        return "Mini Dynamo needs Java %d or newer, but this is Java %d (%s). No newer Java was found in %s, %s. Set JAVA_HOME to a newer Java."
                .formatted(
                        NEEDED_JAVA,
                        Runtime.version().feature(),
                        System.getProperty("java.home"),
                        HOME_VARIABLES,
                        FOLDERS);
    }

    /**
     * Returns the folders that may contain a Java installation. The current one and those in
     * environment variables come first.
     */
    static Stream<Path> installations() {
        Stream<String> variables =
                Stream.of(HOME_VARIABLES.split(", ")).map(System::getenv).filter(Objects::nonNull);
        Stream<String> named = Stream.concat(Stream.of(System.getProperty("java.home")), variables);
        String userHome = System.getProperty("user.home");
        Stream<Path> others =
                Stream.of(FOLDERS.split(", "))
                        .map(folder -> Path.of(folder.replace("~", userHome)))
                        .flatMap(Launcher::children)
                        .flatMap(child -> Stream.of(child, child.resolve("Contents/Home")));
        return Stream.concat(named.map(Path::of), others);
    }

    private static Stream<Path> children(Path folder) {
        String[] names = folder.toFile().list();
        return names == null ? Stream.of() : Arrays.stream(names).sorted().map(folder::resolve);
    }

    static Optional<Path> firstNewEnough(Stream<Path> homes) {
        return homes.filter(home -> version(home) >= NEEDED_JAVA).findFirst();
    }

    /** Returns the version of an installation, from its {@code release} file; 0 if it has none. */
    static int version(Path home) {
        try {
            Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
            return version.find() ? Integer.parseInt(version.group(1)) : 0;
        } catch (IOException e) {
            return 0;
        }
    }
}
