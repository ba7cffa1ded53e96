import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The command of the course: {@code java course/Grade.java}. You need not read or change it.
 *
 * <p>It builds the grader if necessary, finds a JDK 25, and lets that compile and run your class.
 * It is written for Java 17, so that it also works where {@code java} is older than the program.
 */
public class Grade {

    private static final int CANNOT_GRADE = 2;
    private static final String LAUNCHER = "dev.minidynamo.cli.launch.Launcher";
    private static final String COMMAND = "dev.minidynamo.teaching.course.CourseCommand";
    private static final String GRADER = "dev/minidynamo/teaching/course";

    /** A quick start, and a small heap that an endless loop fills soon. */
    private static final List<String> JAVA_OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-Xmx512m");

    private static final Path COURSE =
            Path.of(System.getProperty("jdk.launcher.sourcefile", "course/Grade.java"))
                    .toAbsolutePath()
                    .normalize()
                    .getParent();
    private static final Path ROOT = COURSE.getParent();
    private static final Path CLASSES = ROOT.resolve("target/classes");

    public static void main(String[] args) throws Exception {
        List<String> options = new ArrayList<>(List.of(args));
        Path file = COURSE.resolve("MyNode.java");
        for (String arg : args) {
            if (arg.endsWith(".java")) {
                file = Path.of(arg).toAbsolutePath();
                options.remove(arg);
                break;
            }
        }
        if (!Files.isRegularFile(file)) {
            stop("There is no file " + file + ".");
        }
        if (!isBuilt()) {
            build();
        }
        List<String> command = new ArrayList<>();
        command.add(jdk().resolve("bin/java").toString());
        command.addAll(JAVA_OPTIONS);
        command.addAll(List.of("-cp", CLASSES.toString(), COMMAND, file.toString()));
        command.addAll(options);
        System.exit(run(command));
    }

    /** Returns whether this Java can load the launcher, and the grader is up to date. */
    private static boolean isBuilt() throws IOException {
        try (URLClassLoader loader = classLoader()) {
            loader.loadClass(LAUNCHER);
        } catch (ClassNotFoundException | UnsupportedClassVersionError e) {
            // An IDE may have compiled it for Java 25, and Maven would keep that file.
            Files.deleteIfExists(CLASSES.resolve(LAUNCHER.replace('.', '/') + ".class"));
            return false;
        }
        try (Stream<Path> sources = Files.list(ROOT.resolve("src/main/java").resolve(GRADER))) {
            return sources.filter(source -> source.toString().endsWith(".java"))
                    .allMatch(Grade::isCompiled);
        }
    }

    private static boolean isCompiled(Path source) {
        String name = source.getFileName().toString().replace(".java", ".class");
        Path compiled = CLASSES.resolve(GRADER).resolve(name);
        return compiled.toFile().lastModified() >= source.toFile().lastModified();
    }

    private static void build() throws IOException, InterruptedException {
        System.out.println(
                "Building the grader. This takes about a minute; later runs take seconds.");
        boolean windows = System.getProperty("os.name").startsWith("Windows");
        List<String> command =
                new ArrayList<>(
                        windows ? List.of("cmd", "/c", ".\\mvnw.cmd") : List.of("sh", "./mvnw"));
        command.addAll(List.of("--batch-mode", "--quiet", "compile"));
        if (run(command) != 0) {
            stop("The grader could not be built. The lines above say why.");
        }
    }

    /** Asks the program's launcher, which knows where the systems install Java. */
    private static Path jdk() throws IOException, ReflectiveOperationException {
        try (URLClassLoader loader = classLoader()) {
            return (Path) loader.loadClass(LAUNCHER).getMethod("jdk").invoke(null);
        } catch (InvocationTargetException e) {
            stop(e.getCause().getMessage());
            throw e;
        }
    }

    private static URLClassLoader classLoader() throws IOException {
        return new URLClassLoader(new URL[] {CLASSES.toUri().toURL()});
    }

    private static int run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).directory(ROOT.toFile()).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        return process.waitFor();
    }

    private static void stop(String reason) {
        System.err.println(reason);
        System.exit(CANNOT_GRADE);
    }
}
