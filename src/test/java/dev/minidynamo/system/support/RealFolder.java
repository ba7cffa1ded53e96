package dev.minidynamo.system.support;

import dev.minidynamo.FailedTestOutput;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The folder of one {@link RealCluster}. */
public final class RealFolder {

    private static final int SHOWN_CHARACTERS = 4000;
    private static final int PORTS_PER_FORK = 6_000;

    /**
     * The first port of this JVM's range. Two JVMs run the tests of the jar side by side. Each has
     * its own range, so that neither takes the port of a node that the other one has killed.
     */
    private static final int FIRST_PORT =
            20_000 + Integer.parseInt(System.getProperty("fork", "0")) % 2 * PORTS_PER_FORK;

    /**
     * The distance between two assigned ports. It leaves room for the nodes that a dashboard adds
     * above the highest port of its cluster.
     */
    private static final int PORT_STEP = 10;

    /**
     * Ports are given in turn, because an earlier one may be free only until its process starts.
     * The first one is random, so that two builds can run on one machine.
     */
    private static final AtomicInteger NEXT_OFFSET =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PORTS_PER_FORK));

    private final Path path;
    private final Supplier<String> logs = this::logs;

    private RealFolder(Path path) {
        this.path = path;
        FailedTestOutput.opened(logs);
    }

    public static RealFolder create() {
        try {
            return new RealFolder(Files.createTempDirectory("mini-dynamo-it-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Ports that were free a moment ago, all different. They lie below those that the system gives
     * to clients, so that no connection takes the port of a node that is down.
     */
    public static List<Integer> freePorts(int count) {
        Set<Integer> free = new LinkedHashSet<>();
        while (free.size() < count) {
            int port = FIRST_PORT + NEXT_OFFSET.getAndAdd(PORT_STEP) % PORTS_PER_FORK;
            if (isFree(port)) {
                free.add(port);
            }
        }
        return List.copyOf(free);
    }

    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    public Path path() {
        return path;
    }

    public void write(String name, String text) {
        try {
            Files.writeString(path.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String read(String name) {
        try {
            // A log has the system's charset, which need not be valid UTF-8.
            return new String(Files.readAllBytes(path.resolve(name)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The end of each log, for a failure's message. */
    public String logs() {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(path)) {
            files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .forEach(file -> {
                        String name = String.valueOf(file.getFileName());
                        String log = read(name);
                        int from = Math.max(0, log.length() - SHOWN_CHARACTERS);
                        text.append("--- ").append(name).append('\n');
                        text.append(log, from, log.length()).append('\n');
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    public void remove() throws IOException {
        FailedTestOutput.closed(logs);
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
