package dev.minidynamo.cli.launch;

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
import java.util.Objects;

/**
 * Java's cache of the classes that a node loads (JEP 483), which halves the time of a start. It
 * lies beside an unpacked jar in {@link UnpackedProgramCache}.
 */
record JvmClassCache(Path jar) {

    private static final Logger LOG = LoggerFactory.getLogger(JvmClassCache.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Path NICE = Path.of("/usr/bin/nice");

    /**
     * Without these options, the cache has machine code for the processor that created it. Machines
     * with different processors may share a home folder.
     */
    static final List<String> FOR_ANY_PROCESSOR =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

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
     * Returns the Java options that use the cache, or none if it does not exist yet. If other
     * options make it invalid, such as a heap above 32 GiB, Java starts without it.
     */
    List<String> options() {
        return Files.exists(file())
                ? List.of("-XX:AOTCache=" + file(), "-Xlog:aot=off")
                : List.of();
    }

    /** Creates the cache in the background, unless it exists. Nodes can start without it. */
    void createLater() {
        Runnable creation =
                () -> {
                    try {
                        create();
                    } catch (IOException | InterruptedException e) {
                        LOG.debug("The start cache was not created.", e);
                    }
                };
        Thread.ofPlatform().name("start-cache").daemon().start(creation);
    }

    /** Creates the cache unless it exists. Takes about as long as five starts of a node. */
    void create() throws IOException, InterruptedException {
        if (Files.exists(file())) {
            return;
        }
        Path scratch =
                new UnpackedProgramCache(jar.resolve("../..").normalize()).newScratchFolder();
        try {
            // The node forms a cluster of its own, so it calls no other node. It ends when it is
            // up.
            run(
                    scratch,
                    List.of("-XX:AOTMode=record", "-Dends-when-up=true"),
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

    /** Runs Java at a low priority, without the settings in the user's folder and environment. */
    private void run(Path folder, List<String> options, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(NICE)) {
            command.add(NICE.toString());
        }
        command.add(NodeCommandLine.java());
        command.addAll(
                NodeCommandLine.jvmFlags("256m", Runtime.getRuntime().availableProcessors()));
        command.addAll(FOR_ANY_PROCESSOR);
        command.add("-XX:AOTConfiguration=start.config");
        command.addAll(options);
        command.addAll(List.of("-jar", jar.toString()));
        command.addAll(arguments);
        Path log = folder.resolve("log");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment()
                .keySet()
                .removeIf(name -> !name.matches("(?i)LANG|LC_.*|SystemRoot|TE?MP"));
        Process process = builder.start();
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            if (!process.waitFor(TIMEOUT) || process.exitValue() != 0) {
                throw new IOException("Java failed: " + Files.readString(log));
            }
        } catch (IllegalStateException e) {
            throw new IOException("this process is ending", e);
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
