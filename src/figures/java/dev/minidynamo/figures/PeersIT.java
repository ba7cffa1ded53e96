package dev.minidynamo.figures;

import static dev.minidynamo.figures.PeerProtocol.HOST;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.figures.PeerLoad.Speed;
import dev.minidynamo.process.jvm.CachedProgram;
import dev.minidynamo.system.support.KeyFile;
import dev.minidynamo.system.support.Medians;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Measures three nodes beside three servers of Redis and of etcd, for docs/benchmarks.md. */
@Tag("figures")
class PeersIT {

    private static final int ROUNDS = 5;
    private static final int SECONDS = 6;
    private static final int WARM_UP_SECONDS = 60;
    private static final int IMPORTED_KEYS = 100_000;
    private static final int LISTED_KEYS = 1_000_000;
    private static final int ETCD_TRANSACTION = 128;
    private static final int CONDITIONAL_CLIENTS = 32;

    /** The first minute is measured in periods of this length. */
    private static final int PERIOD_SECONDS = 10;

    @TempDir private Path folder;

    private final List<Process> started = new ArrayList<>();

    private record Store(
            String name,
            PeerLoad load,
            List<ProcessHandle> servers,
            List<Speed> writes,
            List<Speed> reads) {

        Store(String name, PeerLoad load, List<ProcessHandle> servers) {
            this(name, load, servers, new ArrayList<>(), new ArrayList<>());
        }

        /**
         * Reports this store's results of the last round, and how Mini Dynamo's results compare
         * with them.
         */
        void report(Store ours) {
            MEDIANS.add(name + ", writes per second", writes.getLast().perSecond());
            MEDIANS.add(name + ", p99 of writes in ms", writes.getLast().p99Millis());
            MEDIANS.add(name + ", reads per second", reads.getLast().perSecond());
            MEDIANS.add(name + ", p99 of reads in ms", reads.getLast().p99Millis());
            MEDIANS.add(
                    name + ", memory in MB",
                    servers.stream().mapToLong(server -> LoadPlan.resident(server.pid())).sum());
            if (!equals(ours)) {
                MEDIANS.add(
                        "our writes beside " + name,
                        ours.writes.getLast().perSecond() / writes.getLast().perSecond());
                MEDIANS.add(
                        "our reads beside " + name,
                        ours.reads.getLast().perSecond() / reads.getLast().perSecond());
            }
        }
    }

    private static final Medians MEDIANS = new Medians();

    /**
     * Creates the class cache first, so that no cluster records it in the background during a
     * measurement.
     */
    @BeforeAll
    static void createTheClassCache() {
        CachedProgram.options();
    }

    @AfterAll
    static void printMedians() {
        MEDIANS.print();
    }

    @AfterEach
    void stopAll() throws InterruptedException {
        for (Process process : started) {
            process.destroy();
            process.waitFor();
        }
    }

    @Test
    void threeStoresTakeTheSameLoadInTurn() throws Exception {
        List<Store> stores = List.of(miniDynamo(), redis(), etcd());
        for (Store store : stores) {
            store.load.storeAllKeys();
        }
        stores.getFirst().load.measure(true, WARM_UP_SECONDS); // Java compiles the nodes' code
        stores.getFirst().load.measure(false, WARM_UP_SECONDS);
        for (int round = 0; round < ROUNDS; round++) {
            for (Store store : stores) {
                store.writes.add(store.load.measure(true, SECONDS));
                store.reads.add(store.load.measure(false, SECONDS));
                store.report(stores.getFirst());
            }
        }
    }

    @RepeatedTest(ROUNDS)
    void newClustersTakeWritesInTheirFirstMinute() throws Exception {
        List<Double> ours = firstMinute(this::miniDynamo);
        List<Double> etcd = firstMinute(this::etcd);
        compare("time from the start to the first write in s", ours.getFirst(), etcd.getFirst());
        for (int period = 1; period < ours.size(); period++) {
            compare(
                    "writes per second until second " + period * PERIOD_SECONDS,
                    ours.get(period),
                    etcd.get(period));
        }
    }

    /**
     * Starts a store. Returns the duration of the start in seconds, followed by the writes per
     * second in each period of the first minute.
     */
    private List<Double> firstMinute(Callable<Store> start) throws Exception {
        long began = System.nanoTime();
        PeerLoad load = start.call().load;
        List<Double> figures = new ArrayList<>(List.of((System.nanoTime() - began) / 1e9));
        for (int second = 0; second < 60; second += PERIOD_SECONDS) {
            figures.add(load.measure(true, PERIOD_SECONDS).perSecond());
        }
        stopAll();
        return figures;
    }

    @Test
    void shortRangesAreListedAmongAMillionKeys() throws Exception {
        KeyFile file = KeyFile.write(folder, LISTED_KEYS);
        PeerLoad ours = miniDynamo().load;
        PeerLoad etcd = etcd().load;
        file.importTo("http://" + HOST + ":" + ours.ports().getFirst());
        storeInEtcd("http://" + HOST + ":" + etcd.ports().getFirst(), LISTED_KEYS);
        ours.measureLists(file, WARM_UP_SECONDS);
        for (int round = 0; round < ROUNDS; round++) {
            MEDIANS.add(
                    "our lists beside etcd",
                    listsPerSecond("Mini Dynamo", ours, file) / listsPerSecond("etcd", etcd, file));
        }
    }

    @Test
    void clientsAtAnotherServerHearOfAWrite() throws Exception {
        PeerLoad ours = miniDynamo().load;
        PeerLoad etcd = etcd().load;
        ours.storeAllKeys(); // Java compiles the nodes' code
        ours.measure(false, WARM_UP_SECONDS / 2);
        for (int round = 0; round < ROUNDS; round++) {
            for (int clients : List.of(1, 500)) {
                int writes = clients == 1 ? 80 : 8;
                double our = ChangeDelay.measure(ours, clients, writes);
                double their = ChangeDelay.measure(etcd, clients, writes);
                MEDIANS.add("from a write to " + clients + " clients of Mini Dynamo, in ms", our);
                MEDIANS.add("from a write to " + clients + " clients of etcd, in ms", their);
                MEDIANS.add("our time to " + clients + " clients beside etcd", our / their);
            }
        }
    }

    @Test
    void conditionalWritesReplaceEachClientsOwnKey() throws Exception {
        PeerLoad ours = miniDynamo().load;
        PeerLoad etcd = etcd().load;
        ConditionalLoad.measure(ours, CONDITIONAL_CLIENTS, 2 * WARM_UP_SECONDS);
        ConditionalLoad.measure(ours, 1, SECONDS);
        ConditionalLoad.measure(etcd, CONDITIONAL_CLIENTS, SECONDS);
        for (int round = 0; round < ROUNDS; round++) {
            compare(
                    "time of a conditional write of 1 client in ms",
                    ConditionalLoad.measure(ours, 1, SECONDS).medianMillis(),
                    ConditionalLoad.measure(etcd, 1, SECONDS).medianMillis());
            compare(
                    "conditional writes per second of " + CONDITIONAL_CLIENTS + " clients",
                    ConditionalLoad.measure(ours, CONDITIONAL_CLIENTS, SECONDS).perSecond(),
                    ConditionalLoad.measure(etcd, CONDITIONAL_CLIENTS, SECONDS).perSecond());
        }
    }

    private static void compare(String figure, double ours, double etcd) {
        MEDIANS.add("Mini Dynamo, " + figure, ours);
        MEDIANS.add("etcd, " + figure, etcd);
        MEDIANS.add("ratio to etcd, " + figure, ours / etcd);
    }

    private static double listsPerSecond(String name, PeerLoad load, KeyFile file)
            throws Exception {
        Speed speed = load.measureLists(file, SECONDS);
        MEDIANS.add(name + ", lists per second", speed.perSecond());
        MEDIANS.add(name + ", p99 of lists in ms", speed.p99Millis());
        return speed.perSecond();
    }

    /** Both stores start empty and cold. etcd gets its largest transactions, from four clients. */
    @RepeatedTest(ROUNDS)
    void manyKeysAreImportedAndExported() throws Exception {
        KeyFile file = KeyFile.write(folder, IMPORTED_KEYS);
        String etcd = "http://" + HOST + ":" + etcd().load.ports().getFirst();
        long start = System.nanoTime();
        storeInEtcd(etcd, IMPORTED_KEYS);
        long stored = System.nanoTime();
        Path etcdctl = ExternalProgram.ETCD.require().resolveSibling("etcdctl");
        KeyFile.finish(
                new ProcessBuilder(
                                etcdctl.toString(),
                                "--endpoints=" + etcd,
                                "--command-timeout=120s",
                                "get",
                                "--prefix",
                                "file")
                        .redirectOutput(folder.resolve("etcd.txt").toFile())
                        .start());
        double etcdExport = (System.nanoTime() - stored) / 1e9;
        stopAll();
        String ours = "http://" + HOST + ":" + miniDynamo().load.ports().getFirst();
        report("import", file.importTo(ours), (stored - start) / 1e9);
        report("export", file.exportFrom(ours), etcdExport);
    }

    private static void report(String command, double ours, double etcd) {
        MEDIANS.add(command + " of etcd, just started, in s", etcd);
        MEDIANS.add(command + " of Mini Dynamo, just started, in s", ours);
        MEDIANS.add("time of our " + command + " beside etcd", ours / etcd);
    }

    private static void storeInEtcd(String url, int keys) throws Exception {
        NodeClient http = NodeClient.ofCommand(null, Duration.ofSeconds(10));
        Base64.Encoder base64 = Base64.getEncoder();
        List<Callable<Integer>> transactions = new ArrayList<>();
        for (int first = 0; first < keys; first += ETCD_TRANSACTION) {
            IntStream numbers = IntStream.range(first, Math.min(keys, first + ETCD_TRANSACTION));
            transactions.add(() -> {
                String puts =
                        numbers.mapToObj(i ->
                                        "{\"requestPut\":{\"key\":\"%s\",\"value\":\"%s\"}}"
                                                .formatted(
                                                        base64.encodeToString(
                                                                KeyFile.key(i)
                                                                        .getBytes(
                                                                                StandardCharsets
                                                                                        .UTF_8)),
                                                        base64.encodeToString(
                                                                KeyFile.value(i)
                                                                        .getBytes(
                                                                                StandardCharsets
                                                                                        .UTF_8))))
                                .collect(Collectors.joining(",", "{\"success\":[", "]}"));
                NodeClient.Body body = NodeClient.Body.of("application/json", puts);
                return http.send("POST", url, "/v3/kv/txn", body, Map.of(), Duration.ofMinutes(1))
                        .status();
            });
        }
        try (ExecutorService clients = Executors.newFixedThreadPool(4)) {
            for (Future<Integer> status : clients.invokeAll(transactions)) {
                assertThat(status.get()).isEqualTo(200);
            }
        }
    }

    /** Starts the jar as users do, so that the nodes have their usual options. */
    private Store miniDynamo() throws IOException {
        List<Integer> ports = RealFolder.freePorts(4);
        String nodes =
                IntStream.range(0, 3)
                        .mapToObj(i ->
                                "{\"id\":\"n%d\",\"addr\":\"%s:%d\"}"
                                        .formatted(i + 1, HOST, ports.get(i)))
                        .collect(Collectors.joining(","));
        Path file =
                Files.writeString(
                        folder.resolve("nodes.json"),
                        "{\"nodes\":[" + nodes + "],\"vnodes\":64,\"n\":3,\"r\":2,\"w\":2}");
        ProcessHandle dashboard =
                start(
                        RealProcess.java(),
                        "-jar",
                        RealProcess.jar().toString(),
                        "--config=" + file,
                        "--listen=" + HOST + ":" + ports.getLast());
        PeerLoad load = ready(PeerProtocol.MINI_DYNAMO, ports.subList(0, 3));
        List<ProcessHandle> servers =
                dashboard
                        .children()
                        .filter(child ->
                                child.info().commandLine().orElse("").contains("--supervised"))
                        .toList();
        return new Store("Mini Dynamo, three nodes", load, servers);
    }

    private Store redis() throws IOException {
        List<Integer> ports = RealFolder.freePorts(3);
        List<ProcessHandle> servers = new ArrayList<>();
        for (int port : ports) {
            List<String> command =
                    new ArrayList<>(
                            List.of(
                                    ExternalProgram.REDIS.require().toString(),
                                    "--bind",
                                    HOST,
                                    "--port",
                                    "" + port));
            command.addAll(List.of("--save", "", "--appendonly", "yes", "--appendfsync", "always"));
            if (port != ports.getFirst()) {
                command.addAll(List.of("--replicaof", HOST, "" + ports.getFirst()));
            }
            servers.add(start(command.toArray(String[]::new)));
        }
        return new Store(
                "Redis, a primary and two replicas",
                ready(PeerProtocol.REDIS, ports.subList(0, 1)),
                servers);
    }

    private Store etcd() throws IOException {
        List<Integer> ports = RealFolder.freePorts(6);
        List<String> urls = ports.stream().map(port -> "http://" + HOST + ":" + port).toList();
        String members = "e0=%s,e1=%s,e2=%s".formatted(urls.get(3), urls.get(4), urls.get(5));
        List<ProcessHandle> servers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            servers.add(
                    start(
                            ExternalProgram.ETCD.require().toString(),
                            "--name=e" + i,
                            "--initial-cluster=" + members,
                            "--listen-client-urls=" + urls.get(i),
                            "--advertise-client-urls=" + urls.get(i),
                            "--listen-peer-urls=" + urls.get(3 + i),
                            "--initial-advertise-peer-urls=" + urls.get(3 + i)));
        }
        return new Store(
                "etcd, three members", ready(PeerProtocol.ETCD, ports.subList(0, 3)), servers);
    }

    private ProcessHandle start(String... command) throws IOException {
        Path own = Files.createDirectory(folder.resolve("server-" + started.size()));
        started.add(
                new ProcessBuilder(command)
                        .directory(own.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(own.resolve("log").toFile())
                        .start());
        return started.getLast().toHandle();
    }

    private static PeerLoad ready(PeerProtocol protocol, List<Integer> ports) {
        for (int port : ports) {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        try (PeerProtocol.Connection connection = protocol.connect(port)) {
                            connection.write("ready", "yes");
                        }
                    });
        }
        return new PeerLoad(protocol, ports);
    }
}
