package dev.minidynamo.figures;

import static dev.minidynamo.figures.PeerProtocol.HOST;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.process.jvm.CachedProgram;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.Medians;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures the gain of everything that speeds up the start, for docs/benchmarks.md. Each pair is
 * one run as usual, and one with options of Java that switch the feature off.
 */
@Tag("figures")
class StartGainsIT {

    private static final int PAIRS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Path PACKAGE = Path.of("target/dist/mini-dynamo/bin/mini-dynamo");

    private static final String NO_PROFILES =
            "-XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining";

    // The constants named USUAL_ restore Java's default values.
    private static final String USUAL_PROFILING = "-XX:Tier3DelayOn=5";

    private static final Map<String, String> USUAL_INLINING =
            overriding("-XX:FreqInlineSize=325 -XX:InlineSmallCode=2500");

    private static final Map<String, String> USUAL_ORDER =
            overriding("-XX:Tier2InvokeNotifyFreqLog=11 -XX:Tier2BackedgeNotifyFreqLog=14");

    /**
     * An environment in which commands run without the class cache. The script with-cache leaves
     * the cache out if the environment has an option such as {@code -Xshare}.
     */
    private static final Map<String, String> NO_COMMAND_CACHE = overriding("-Xshare:auto");

    /**
     * Options that keep the optimising compiler on. {@code OptimisingCompilerSwitch} sees the first
     * option and does nothing, while Java obeys the second.
     */
    private static final List<String> NO_COMPILER_SWITCH =
            List.of("-XX:CompilationMode=quick-only", "-XX:CompilationMode=default");

    private static final Medians MEDIANS = new Medians();

    @BeforeAll
    static void createTheClassCache() {
        CachedProgram.options();
    }

    @AfterAll
    static void printMedians() {
        MEDIANS.print();
    }

    @RepeatedTest(PAIRS)
    void aNodeStarts() throws IOException {
        List<String> cached = CachedProgram.options();
        List<String> plain =
                cached.stream().filter(option -> !option.startsWith("-XX:AOTCache=")).toList();
        assertThat(plain).isNotEqualTo(cached);
        compare("the cache of classes, seconds", startNode(cached), startNode(plain));
    }

    @RepeatedTest(PAIRS)
    void newNodesTakeWrites() throws Exception {
        List<Double> with = writesPerSecond(Map.of(), 10, 20);
        List<Double> withoutProfiles = writesPerSecond(overriding(NO_PROFILES), 10, 20);
        compare(
                "the profiles, writes in seconds 0 to 10",
                with.getFirst(),
                withoutProfiles.getFirst());
        compare(
                "delayed profiling, writes without profiles in seconds 10 to 30",
                withoutProfiles.getLast(),
                writesPerSecond(overriding(NO_PROFILES + " " + USUAL_PROFILING), 10, 20).getLast());
        compare(
                "the busiest methods first, writes in seconds 0 to 10",
                with.getFirst(),
                writesPerSecond(USUAL_ORDER, 10).getFirst());
        compare(
                "less inlining, writes in seconds 10 to 30",
                with.getLast(),
                writesPerSecond(USUAL_INLINING, 10, 20).getLast());
    }

    @RepeatedTest(PAIRS)
    void aDashboardStarts() throws IOException {
        compare(
                "the compiler switch in a dashboard, seconds of processor time",
                processorSecondsOfStart(List.of()),
                processorSecondsOfStart(NO_COMPILER_SWITCH));
    }

    @Test
    void commandsRun() throws Exception {
        assertThat(PACKAGE).as("the package of ./mvnw -Pdist package").exists();
        try (Cluster cluster = new Cluster(List.of(), Map.of())) {
            String url = "http://" + HOST + ":" + cluster.ports.getFirst();
            List<String> get = List.of(PACKAGE.toString(), "get", "ready", "--url=" + url);
            seconds(get, Map.of()); // the node loads the classes of a read
            for (int pair = 0; pair < PAIRS; pair++) {
                compare(
                        "the cache of commands, seconds",
                        seconds(get, Map.of()),
                        seconds(get, NO_COMMAND_CACHE));
            }
        }
    }

    private static void compare(String figure, double with, double without) {
        MEDIANS.add(figure + ", with", with);
        MEDIANS.add(figure + ", without", without);
        MEDIANS.add(figure + ", ratio", with / without);
    }

    /** Returns an environment whose options win over the command line, also in the nodes. */
    private static Map<String, String> overriding(String options) {
        return Map.of("_JAVA_OPTIONS", options);
    }

    private static double startNode(List<String> program) throws IOException {
        RealFolder folder = RealFolder.create();
        List<Integer> ports = RealFolder.freePorts(1);
        List<String> arguments = arguments(folder, ports, "--id=n1");
        long began = System.nanoTime();
        RealProcess node =
                RealProcess.start(
                        List.of("@src/main/resources/java.options", "-XX:+UseSerialGC"),
                        program,
                        arguments,
                        Map.of(),
                        folder.path().resolve("node.log"));
        try {
            awaitWrite(ports.getFirst());
            return (System.nanoTime() - began) / 1e9;
        } finally {
            node.kill();
            folder.remove();
        }
    }

    /** Returns the rate of each period, in a new cluster. */
    private static List<Double> writesPerSecond(Map<String, String> environment, int... seconds)
            throws Exception {
        try (Cluster cluster = new Cluster(List.of(), environment)) {
            PeerLoad load = new PeerLoad(PeerProtocol.MINI_DYNAMO, cluster.ports);
            List<Double> rates = new ArrayList<>();
            for (int period : seconds) {
                rates.add(load.measure(true, period).perSecond());
            }
            return rates;
        }
    }

    private static double processorSecondsOfStart(List<String> options) throws IOException {
        try (Cluster cluster = new Cluster(options, Map.of())) {
            return cluster.dashboard.handle().info().totalCpuDuration().orElseThrow().toMillis()
                    / 1e3;
        }
    }

    private static double seconds(List<String> command, Map<String, String> environment)
            throws IOException {
        ProcessBuilder builder = RealProcess.builder(command);
        builder.environment().putAll(environment);
        long began = System.nanoTime();
        RealProcess.run(builder, TIMEOUT);
        return (System.nanoTime() - began) / 1e9;
    }

    /** Writes a nodes.json for these ports, and returns the arguments of a server that uses it. */
    private static List<String> arguments(RealFolder folder, List<Integer> ports, String server) {
        Map<String, Integer> nodes = new TreeMap<>();
        ports.forEach(port -> nodes.put("n" + (nodes.size() + 1), port));
        folder.write("nodes.json", new ClusterPlan(ports.size()).nodesJson(nodes));
        return List.of(
                server,
                "--config=" + folder.path().resolve("nodes.json"),
                "--data-dir=" + folder.path().resolve("data"));
    }

    private static void awaitWrite(int port) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    try (PeerProtocol.Connection node = PeerProtocol.MINI_DYNAMO.connect(port)) {
                        node.write("ready", "yes");
                    }
                });
    }

    /** A dashboard and three new nodes, started from the jar as users start them. */
    private static final class Cluster implements AutoCloseable {

        private final RealFolder folder = RealFolder.create();
        private final List<Integer> ports = RealFolder.freePorts(3);
        private final RealProcess dashboard;

        Cluster(List<String> dashboardOptions, Map<String, String> environment) {
            String listen = "--listen=" + HOST + ":" + RealFolder.freePorts(1).getFirst();
            dashboard =
                    RealProcess.start(
                            dashboardOptions,
                            arguments(folder, ports, listen),
                            environment,
                            folder.path().resolve("dashboard.log"));
            await().atMost(TIMEOUT).until(() -> folder.read("dashboard.log").contains("is up: "));
            ports.forEach(StartGainsIT::awaitWrite);
        }

        @Override
        public void close() throws IOException {
            dashboard.terminate();
            folder.remove();
        }
    }
}
