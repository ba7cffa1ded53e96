package dev.minidynamo.process.jvm;

import dev.minidynamo.process.OsProcessOperations;
import dev.minidynamo.process.jvm.JvmClassCache.Content;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Creates a {@link JvmClassCache}: Java observes a run of {@code CacheTraining}, and then assembles
 * the cache. The classes are recorded in the background when a cluster is first started from a jar.
 * Profiles are recorded by the command {@code start-cache}, and by the builds of the image and the
 * packages.
 */
public final class ClassCacheBuilder {

    private static final Logger LOG = LoggerFactory.getLogger(ClassCacheBuilder.class);

    private static final String TRAINING = "dev.minidynamo.cli.training.CacheTraining";

    /**
     * The time limit of each step. It is generous, because a training in the background may get
     * little processor time.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    /**
     * Without these options, the cache would contain machine code for the processor that created
     * it. That is unsafe, because machines with different processors may share a home folder, and
     * so the cache.
     */
    private static final List<String> FOR_ANY_PROCESSOR =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

    private static final List<String> FOR_CLASSES =
            List.of("-XX:-AOTRecordTraining", "-XX:TieredStopAtLevel=1");

    /**
     * Raises Java's thresholds for compiling a method to ten times their usual values. A node
     * compiles every method that the training has compiled, and the higher thresholds leave out
     * most of the code that runs only during the start.
     */
    private static final List<String> FOR_PROFILES =
            List.of(
                    "-XX:Tier3InvocationThreshold=2000",
                    "-XX:Tier3MinInvocationThreshold=1000",
                    "-XX:Tier3CompileThreshold=20000");

    private final List<String> prefix;
    private final Content content;
    private final Consumer<String> progress;

    /**
     * @param prefix is put in front of each {@code java} command line, for example to run it at a
     *     lower priority
     * @param progress gets a line at the beginning of each step, and every ten seconds
     */
    ClassCacheBuilder(List<String> prefix, Content content, Consumer<String> progress) {
        this.prefix = prefix;
        this.content = content;
        this.progress = progress;
    }

    /** Records the profiles of the image's plain jar into a file. */
    public static void recordForImage(Path jar, Path file) throws IOException {
        recordInBuild(new JvmClassCache(jar.toAbsolutePath(), file.toAbsolutePath()));
    }

    /** Records the profiles of a package's packed jar into the package's own Java runtime. */
    public static void recordForPackage(String packedJar) throws IOException {
        Path jar = Objects.requireNonNull(UnpackedProgramCache.unpackedJar(packedJar));
        recordInBuild(JvmClassCache.ofPackage(jar));
    }

    private static void recordInBuild(JvmClassCache cache) throws IOException {
        new ClassCacheBuilder(List.of(), Content.PROFILES, System.out::println).record(cache);
    }

    /** Records the classes of this program at the lowest priority, unless it has a cache. */
    public static void recordClassesLater() {
        Path jar = NodeCommandLine.lastUnpackedJar();
        if (jar != null) {
            Thread.ofPlatform().name("class-cache").daemon().start(() -> recordClasses(jar));
        }
    }

    private static void recordClasses(Path jar) {
        try {
            new ClassCacheBuilder(OsProcessOperations.backgroundPrefix(), Content.CLASSES, _ -> {})
                    .recordIfMissing(jar, ClassCacheBuilder::announce);
        } catch (FreeDiskAndMemory.TooSmallException e) {
            LOG.info("No class cache is recorded, because {}.", e.getMessage());
        } catch (IOException e) {
            // This also happens if the cluster is stopped during the training.
            LOG.debug("The class cache was not created.", e);
        }
    }

    private static void announce(Path file) {
        LOG.info(
                "A temporary cluster records a class cache in the background, so that nodes start"
                        + " faster from now on: {} (--start-cache=false turns this off).",
                file);
    }

    /** Records the profiles of this program. Reports the progress, and then the result. */
    public static void recordProfiles(Consumer<String> report) throws IOException {
        if (NodeCommandLine.wasGivenCache()) {
            report.accept("Nothing was recorded, because this installation brings its own cache.");
            return;
        }
        Path jar = UnpackedProgramCache.unpackedJar(ProgramClassPath.original());
        if (jar == null) {
            throw new IOException("the program cannot be unpacked into a cache folder");
        }
        UnpackedProgramCache.keep(jar);
        boolean recorded =
                new ClassCacheBuilder(
                                OsProcessOperations.backgroundPrefix(), Content.PROFILES, report)
                        .recordIfMissing(
                                jar, file -> report.accept("Recording profiles into " + file));
        report.accept(
                recorded
                        ? "The profiles are recorded. From now on, a cluster or an agent starts its"
                                + " nodes with them."
                        : "Nothing was recorded, because the profiles exist already.");
    }

    /**
     * Records a cache for the jar unless a usable one exists, and returns whether a cache was
     * recorded. Waits while another process records a cache for this jar, because all processes can
     * share that cache.
     *
     * @param announcement gets the file of the cache before the training begins
     */
    boolean recordIfMissing(Path jar, Consumer<Path> announcement) throws IOException {
        JvmClassCache wanted = JvmClassCache.beside(jar, content);
        try (FileChannel lock =
                        FileChannel.open(
                                jar.resolveSibling("training.lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                FileLock _ = acquire(lock)) {
            // An interrupted training leaves its folder behind. It is deleted here, even if no new
            // training follows.
            FileSystemUtils.deleteRecursively(jar.resolveSibling("training"));
            JvmClassCache.deleteObsolete(jar);
            for (JvmClassCache existing : JvmClassCache.withAtLeast(jar, content)) {
                if (existing.isUsable()) {
                    return false;
                }
            }
            FreeDiskAndMemory.beside(jar).requireEnoughForTraining();
            announcement.accept(wanted.file());
            record(wanted);
            JvmClassCache.deleteObsolete(jar);
            return true;
        }
    }

    private FileLock acquire(FileChannel lock) throws IOException {
        FileLock free = lock.tryLock();
        if (free != null) {
            return free;
        }
        progress.accept("Waiting for another process that records a cache of this program.");
        return lock.lock();
    }

    private void record(JvmClassCache cache) throws IOException {
        Path folder = Files.createDirectory(cache.file().resolveSibling("training"));
        try {
            String jar = cache.jar().toString();
            String pid = String.valueOf(ProcessHandle.current().pid());
            run(
                    "Step 1 of 2: a temporary cluster serves requests",
                    folder,
                    List.of("-XX:AOTMode=record", "-cp", jar, TRAINING, content.name(), pid));
            run(
                    "Step 2 of 2: Java assembles the cache",
                    folder,
                    List.of("-XX:AOTMode=create", "-XX:AOTCache=new.aot", "-cp", jar));
            cache.replaceWith(folder.resolve("new.aot"));
        } finally {
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    /** Runs one step, in a folder without the user's settings. */
    private void run(String step, Path folder, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(FOR_ANY_PROCESSOR);
        all.add("-XX:AOTConfiguration=observations");
        all.add("-Djava.io.tmpdir=" + folder);
        all.addAll(content == Content.PROFILES ? FOR_PROFILES : FOR_CLASSES);
        all.addAll(arguments);
        Path log = folder.resolve("log");
        ProcessBuilder java = java(all).directory(folder.toFile()).redirectOutput(log.toFile());
        java.command().addAll(0, prefix);
        if (!succeeds(java, time -> progress.accept(step + " (" + time.toSeconds() + " s)"))) {
            throw new IOException("Java failed: " + Files.readString(log));
        }
    }

    /**
     * Returns a command that runs Java as for a node, without the user's environment. The command
     * uses the serial garbage collector; a cache that is recorded with it also works with G1.
     */
    static ProcessBuilder java(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(NodeCommandLine.java());
        command.addAll(NodeCommandLine.jvmFlags("512m", /* processors= */ 1));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeIf(name -> !name.matches("(?i)LANG|LC_.*|PATH|SystemRoot|TE?MP"));
        return builder;
    }

    /** Runs a command, and reports from time to time for how long it has been running. */
    static boolean succeeds(ProcessBuilder command, Consumer<Duration> running) throws IOException {
        Process process = command.start();
        try {
            Thread ending = new Thread(process::destroyForcibly);
            Runtime.getRuntime().addShutdownHook(ending);
            Duration time = Duration.ZERO;
            do {
                running.accept(time);
                time = time.plus(PROGRESS_INTERVAL);
            } while (!process.waitFor(PROGRESS_INTERVAL) && time.compareTo(TIMEOUT) < 0);
            Runtime.getRuntime().removeShutdownHook(ending); // fails if the hook has been started
            return !process.isAlive() && process.exitValue() == 0;
        } catch (IllegalStateException e) {
            throw new IOException("this process is ending", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
