package dev.minidynamo.cli.launch;

import dev.minidynamo.dashboard.process.OsProcessOperations;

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

/**
 * Creates a {@link JvmClassCache}: Java observes a run of {@code CacheTraining}, and then assembles
 * the cache. A jar does this in the background of its first cluster; the builds of the image and
 * the packages call {@link #main}.
 */
public final class ClassCacheRecorder {

    private static final String TRAINING = "dev.minidynamo.cli.training.CacheTraining";

    /** A training in the background may get little processor time for long. */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /**
     * Without these options, the cache has machine code for the processor that created it. Machines
     * with different processors may share a home folder.
     */
    private static final List<String> FOR_ANY_PROCESSOR =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

    /** A training takes less than half of this, and must not fill the disk of the real nodes. */
    private static final long MIN_FREE_BYTES = 1L << 30;

    /** What a cache is to contain. */
    enum Content {
        /** Halves the work of a start, and is recorded quickly. */
        CLASSES(1, "-XX:-AOTRecordTraining -XX:TieredStopAtLevel=1"),

        /**
         * Also lets a node optimise its busy methods without observing them first. A node compiles
         * all that the training has compiled. So the training is short, and has ten times the usual
         * thresholds, which leave out most code of the start.
         */
        PROFILES(
                15,
                "-XX:Tier3InvocationThreshold=2000 -XX:Tier3MinInvocationThreshold=1000"
                        + " -XX:Tier3CompileThreshold=20000");

        private final int rounds;
        private final String options;

        Content(int rounds, String options) {
            this.rounds = rounds;
            this.options = options;
        }
    }

    /** The words before each command, which may lower its priority. */
    private final List<String> prefix;

    ClassCacheRecorder(List<String> prefix) {
        this.prefix = prefix;
    }

    /**
     * Records a cache during a build. The image passes two arguments: its plain jar and the file
     * for the cache. A package passes only its packed jar, and gets the cache in its own Java
     * runtime.
     */
    public static void main(String[] args) throws IOException {
        JvmClassCache cache =
                args.length == 2
                        ? new JvmClassCache(
                                Path.of(args[0]).toAbsolutePath(),
                                Path.of(args[1]).toAbsolutePath())
                        : JvmClassCache.ofPackage(
                                Objects.requireNonNull(UnpackedProgramCache.unpackedJar(args[0])));
        new ClassCacheRecorder(List.of()).record(cache, Content.PROFILES);
    }

    /**
     * Creates the missing caches of an unpacked jar, one after the other, at the lowest priority.
     */
    static void recordLater(Path jar, List<Content> contents) {
        Runnable recording =
                () -> {
                    try {
                        ClassCacheRecorder recorder =
                                new ClassCacheRecorder(OsProcessOperations.backgroundPrefix());
                        for (Content content : contents) {
                            recorder.recordIfMissing(jar, content);
                        }
                    } catch (IOException e) {
                        LoggerFactory.getLogger(ClassCacheRecorder.class)
                                .debug("The class cache was not created.", e);
                    }
                };
        Thread.ofPlatform().name("class-cache").daemon().start(recording);
    }

    /** Waits while another process records a cache of this jar, because one training serves all. */
    void recordIfMissing(Path jar, Content content) throws IOException {
        JvmClassCache classes = JvmClassCache.withoutProfiles(jar);
        JvmClassCache profiles = JvmClassCache.withProfiles(jar);
        try (FileChannel lock =
                        FileChannel.open(
                                jar.resolveSibling("training.lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                FileLock _ = lock.lock()) {
            if (profiles.isUsable() || JvmClassCache.ofPackage(jar).isUsable()) {
                classes.delete(); // Windows refuses this while a node uses the file

                return;
            }
            if (content == Content.PROFILES) {
                record(profiles, content);
                classes.delete();
            } else if (!classes.isUsable()) {
                record(classes, content);
            }
        }
    }

    private void record(JvmClassCache cache, Content content) throws IOException {
        Path folder = cache.file().resolveSibling("training");
        FileSystemUtils.deleteRecursively(folder); // an interrupted training leaves it behind
        requireSpace(folder.resolveSibling(".").toFile().getUsableSpace());
        Files.createDirectory(folder);
        try {
            String jar = cache.jar().toString();
            run(
                    folder,
                    content,
                    "-XX:AOTMode=record",
                    "-cp",
                    jar,
                    TRAINING,
                    String.valueOf(content.rounds));
            run(folder, content, "-XX:AOTMode=create", "-XX:AOTCache=new.aot", "-cp", jar);
            cache.replaceWith(folder.resolve("new.aot"));
        } finally {
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    static void requireSpace(long freeBytes) throws IOException {
        if (freeBytes < MIN_FREE_BYTES) {
            throw new IOException("the training needs 1 GiB of free disk space");
        }
    }

    /** Runs one step, in a folder without the user's settings. */
    private void run(Path folder, Content content, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(FOR_ANY_PROCESSOR);
        all.add("-XX:AOTConfiguration=observations");
        all.add("-Djava.io.tmpdir=" + folder);
        all.add("-Dlauncher.pid=" + ProcessHandle.current().pid()); // see Launcher.endAfter
        all.addAll(List.of(content.options.split(" ")));
        all.addAll(List.of(arguments));
        Path log = folder.resolve("log");
        ProcessBuilder java = java(all).directory(folder.toFile()).redirectOutput(log.toFile());
        java.command().addAll(0, prefix);
        if (!succeeds(java)) {
            throw new IOException("Java failed: " + Files.readString(log));
        }
    }

    /**
     * Returns a command that runs Java as for a node, without the user's environment. A cache of
     * the serial garbage collector also suits G1.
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

    static boolean succeeds(ProcessBuilder command) throws IOException {
        Process process = command.start();
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            return process.waitFor(TIMEOUT) && process.exitValue() == 0;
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
