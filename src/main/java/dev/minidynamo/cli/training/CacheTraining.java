package dev.minidynamo.cli.training;

import dev.minidynamo.cli.launch.UnpackedProgramLoader;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The program that Java observes to create the {@code JvmClassCache}: three nodes, with clients
 * that send them every kind of request. They all share this process, so that the code is compiled
 * only once, but they call each other by HTTP like any cluster. Their files go into the working
 * directory.
 */
public final class CacheTraining {

    static final String HOST = "127.0.0.1";

    private static final int NODES = 3;

    /**
     * The number of clients. With this many, the nodes batch their messages and their writes to
     * disk, as they do under a real load.
     */
    private static final int CLIENTS = 24;

    /**
     * The number of rounds of requests for recording profiles: enough that Java compiles the code
     * that serves them. To load the classes, a single round is enough.
     */
    private static final int ROUNDS = 15;

    private CacheTraining() {}

    /**
     * Runs the training. The arguments are the content of the cache, {@code CLASSES} or {@code
     * PROFILES}, and the id of the process that waits for the training.
     */
    public static void main(String[] args) throws Exception {
        // Halts after a failure, because the threads of the servers would keep the process alive.
        Thread.currentThread()
                .setUncaughtExceptionHandler((_, failure) -> {
                    failure.printStackTrace();
                    Runtime.getRuntime().halt(1);
                });
        // A parent that is killed cannot end the training.
        Thread.ofPlatform().name("parent").daemon().start(() -> haltAfter(Long.parseLong(args[1])));
        List<Integer> ports = freePorts(NODES + 1);
        String nodes =
                """
                {"cluster": "training", "vnodes": 64, "n": 3, "r": 2, "w": 2, "siblings": ["cart/"],
                 "nodes": [{"id": "n1", "addr": "%1$s:%2$s"},
                           {"id": "n2", "addr": "%1$s:%3$s"},
                           {"id": "n3", "addr": "%1$s:%4$s"}]}
                """
                        .formatted(HOST, ports.get(0), ports.get(1), ports.get(2));
        Files.writeString(Path.of("nodes.json"), nodes);
        for (int node = 1; node <= NODES; node++) {
            UnpackedProgramLoader.main(new String[] {"--id=n" + node, "--fault-injection"});
        }
        if (args[0].equals("PROFILES")) {
            runClients(ports, CLIENTS, ROUNDS);
            runDashboard(ports.getLast()); // last, because it switches off the optimising compiler
        } else {
            runClients(ports, NODES, 1);
        }
        System.exit(0); // Java writes its observations at the exit
    }

    private static void haltAfter(long pid) {
        ProcessHandle.of(pid).ifPresent(process -> process.onExit().join());
        Runtime.getRuntime().halt(1);
    }

    /**
     * Runs a dashboard too, because in the container image, dashboards and agents also use the
     * cache.
     */
    private static void runDashboard(int port) throws Exception {
        UnpackedProgramLoader.main(new String[] {"console", "--listen=" + HOST + ":" + port});
        try (TrainingClient browser = new TrainingClient(port, "browser")) {
            browser.visit(
                    "/?key=shared0",
                    "/css/base.css",
                    "/events/state?page=live",
                    "/keys",
                    "/kv/missing");
        }
    }

    private static void runClients(List<Integer> ports, int count, int rounds) throws Exception {
        List<Callable<Boolean>> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int port = ports.get(i % NODES);
            String name = "client" + i;
            clients.add(() -> {
                try (TrainingClient client = new TrainingClient(port, name)) {
                    client.run(rounds);
                    return true;
                }
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(count)) {
            for (Future<Boolean> client : threads.invokeAll(clients)) {
                client.get();
            }
        }
    }

    /** Holds each port while it chooses the others, so that they all differ. */
    private static List<Integer> freePorts(int count) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral(HOST))) {
            List<Integer> ports = count == 1 ? new ArrayList<>() : freePorts(count - 1);
            ports.add(socket.getLocalPort());
            return ports;
        }
    }
}
