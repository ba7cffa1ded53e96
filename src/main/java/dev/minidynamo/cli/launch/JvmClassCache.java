package dev.minidynamo.cli.launch;

import dev.minidynamo.dashboard.process.JavaOptionVariables;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Java's cache of the classes that a node loads (JEP 483), which halves the time of a start. It
 * lies beside an unpacked jar in {@link UnpackedProgramCache}.
 */
record JvmClassCache(Path jar) {

    private static final Logger LOG = LoggerFactory.getLogger(JvmClassCache.class);

    /** Many times a usual start, so that only a process that hangs is given up. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Path NICE = Path.of("/usr/bin/nice");

    /**
     * Without these options, the cache has machine code for the processor that created it. Machines
     * with different processors may share a home folder.
     */
    static final List<String> FOR_ANY_PROCESSOR =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

    /**
     * Leaves the profiles of methods (JEP 515) out of the cache. They would describe only a start,
     * and make Java optimise that code during each start.
     */
    private static final String WITHOUT_PROFILES = "-XX:-AOTRecordTraining";

    /** Whether Java has accepted a cache together with the options in the environment. */
    private static final Map<Path, Boolean> FITS_ENVIRONMENT = new ConcurrentHashMap<>();

    /** Returns the file, which is valid only for this build of Java and its garbage collector. */
    Path file() {
        int java =
                Objects.hash(
                        System.getProperty("java.home"),
                        System.getProperty("java.vm.version"),
                        System.getProperty("os.arch"),
                        NodeCommandLine.collector(Runtime.getRuntime().availableProcessors()));
        return jar.resolveSibling("start-" + Integer.toHexString(java) + ".aot");
    }

    /**
     * Returns the Java options that use the cache, or none if it does not exist yet. If it is
     * damaged, or other options make it invalid, such as a heap above 32 GiB, Java starts without
     * it. But some options in the environment, such as {@code -Xshare:off}, would end the start. So
     * if there are any, Java is tried with them first.
     */
    List<String> options() {
        Map<String, String> variables = JavaOptionVariables.ofNodes();
        boolean usable =
                Files.exists(file())
                        && (variables.isEmpty()
                                || FITS_ENVIRONMENT.computeIfAbsent(
                                        file(), _ -> isAccepted(variables)));
        return usable ? optionsOfFile() : List.of();
    }

    private List<String> optionsOfFile() {
        return List.of("-XX:AOTCache=" + file(), "-XX:+VerifySharedSpaces", "-Xlog:aot=off");
    }

    /** Whether Java starts with the cache and these environment variables. */
    boolean isAccepted(Map<String, String> variables) {
        List<String> arguments = new ArrayList<>(optionsOfFile());
        arguments.addAll(List.of("-XX:AOTMode=on", "-cp", jar.toString(), "-version"));
        ProcessBuilder java = java(arguments).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        java.environment().putAll(variables);
        try {
            return succeeds(java);
        } catch (IOException e) {
            return false;
        }
    }

    /** Calls {@link #create} in the background. Nodes can start without the cache. */
    void createLater() {
        Runnable creation =
                () -> {
                    try {
                        create();
                    } catch (IOException e) {
                        LOG.debug("The start cache was not created.", e);
                    }
                };
        Thread.ofPlatform().name("start-cache").daemon().start(creation);
    }

    /**
     * Creates the cache, unless there is one that Java accepts. Java does not always notice that
     * the jars have changed (JDK-8377932), which does no harm: other jars get another folder. Takes
     * about as long as five starts of a node.
     */
    void create() throws IOException {
        if (Files.exists(file()) && isAccepted(Map.of())) {
            return;
        }
        Path scratch =
                new UnpackedProgramCache(jar.resolve("../..").normalize()).newScratchFolder();
        try {
            // The node forms a cluster of its own, so it calls no other node. It ends when it is
            // up.
            run(
                    scratch,
                    List.of("-XX:AOTMode=record", WITHOUT_PROFILES, "-Dends-when-up=true"),
                    List.of(
                            "--id=n1",
                            "--nodes=1",
                            "--fault-injection",
                            "--listen=127.0.0.1:" + freePort()));
            run(scratch, List.of("-XX:AOTMode=create", "-XX:AOTCache=start.aot"), List.of());
            Path created = scratch.resolve("start.aot");
            boolean _ = created.toFile().setWritable(true); // Java creates it read-only
            try (FileChannel cache = FileChannel.open(created, StandardOpenOption.WRITE)) {
                cache.force(true);
            }
            Files.move(created, file(), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            FileSystemUtils.deleteRecursively(scratch);
        }
    }

    /** Runs one step of the creation at a low priority, in a folder without the user's settings. */
    private void run(Path folder, List<String> options, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(FOR_ANY_PROCESSOR);
        all.add("-XX:AOTConfiguration=start.config");
        all.addAll(options);
        all.addAll(List.of("-jar", jar.toString()));
        all.addAll(arguments);
        Path log = folder.resolve("log");
        ProcessBuilder java = java(all).directory(folder.toFile()).redirectOutput(log.toFile());
        if (Files.isExecutable(NICE)) {
            java.command().addFirst(NICE.toString());
        }
        if (!succeeds(java)) {
            throw new IOException("Java failed: " + Files.readString(log));
        }
    }

    /** Returns a command that runs Java as for a node, without the user's environment. */
    private static ProcessBuilder java(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(NodeCommandLine.java());
        command.addAll(
                NodeCommandLine.jvmFlags("256m", Runtime.getRuntime().availableProcessors()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeIf(name -> !name.matches("(?i)LANG|LC_.*|SystemRoot|TE?MP"));
        return builder;
    }

    private static boolean succeeds(ProcessBuilder command) throws IOException {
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

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
