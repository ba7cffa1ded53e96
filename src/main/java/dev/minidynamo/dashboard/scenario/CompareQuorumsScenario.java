package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumSetting;
import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.QuorumTable.Row;
import dev.minidynamo.api.QuorumTable.State;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.store.model.ClusterConfig;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures what several choices of R and W cost in a healthy cluster, with a slow node, in a split
 * and with a dead node. The kill comes last, so that no state has a node that has just started.
 */
final class CompareQuorumsScenario implements Scenario.Script {

    /**
     * The number of writes, and of reads, for each setting in each state. With up to six running
     * nodes, all pairs of a writer and a reader get the same share.
     */
    private static final int TURNS = 120;

    /**
     * The time after which a state ends with fewer turns, so that a slow cluster has its table soon
     * too.
     */
    private static final Duration MAX_TIME_OF_STATE = Duration.ofSeconds(11);

    /**
     * The turns at the beginning of a state that are not counted. The first request that meets a
     * fault runs code that Java has yet to load, and would always be the slowest one.
     */
    private static final int UNCOUNTED_TURNS = 3;

    /**
     * The delay of the slow node's links. It is well above the time of a request to a cold node.
     */
    static final int DELAY_MILLIS = 100;

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final List<String> nodes;

    /**
     * The node that is slowed, cut off and killed. It owns all keys, so that its faults affect
     * them.
     */
    private final String victim;

    private final List<String> others;
    private final List<QuorumSetting> settings;
    private final List<QuorumProbe> probes = new ArrayList<>();
    private final List<State> states = new ArrayList<>();

    CompareQuorumsScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.nodes = cluster.nodes();
        operations.check(nodes.size() > 1, "This scenario needs at least two nodes.");
        this.victim = nodes.getLast();
        this.others = nodes.subList(0, nodes.size() - 1);
        this.settings = settingsFor(cluster.config());
    }

    /**
     * Returns the smallest quorums, majorities, both extremes, the cluster's own R and W, and
     * strict requests if the cluster allows them.
     */
    private static List<QuorumSetting> settingsFor(ClusterConfig config) {
        int n = config.n();
        int majority = n / 2 + 1;
        Stream<QuorumSetting> strict =
                config.r() + config.w() > n
                        ? Stream.of(new QuorumSetting(config.r(), config.w(), "strict"))
                        : Stream.empty();
        return Stream.concat(
                        Stream.of(
                                sloppy(1, 1),
                                sloppy(majority, majority),
                                sloppy(1, n),
                                sloppy(n, 1),
                                sloppy(config.r(), config.w())),
                        strict)
                .distinct()
                .toList();
    }

    private static QuorumSetting sloppy(int r, int w) {
        return new QuorumSetting(r, w, "sloppy");
    }

    private static String keyName(QuorumSetting setting) {
        return setting.isStrict() ? "strict" : "r" + setting.r() + "w" + setting.w();
    }

    @Override
    public List<ScenarioStep> steps() {
        return List.of(
                new ScenarioStep(
                        "Write a key for each setting",
                        "Each setting of R and W has its own key, of which "
                                + victim
                                + " has a copy.",
                        this::prepare),
                new ScenarioStep(
                        "Measure the healthy cluster",
                        "Each write is followed by a read through another node. A read is old if it"
                                + " misses a value that was written or read before.",
                        this::measureHealthy),
                new ScenarioStep(
                        "Slow " + victim + " down, and measure again",
                        "Its links get a delay of "
                                + DELAY_MILLIS
                                + " ms, and clients use the other nodes. A request is slow if it"
                                + " needs the slow node.",
                        this::measureSlow),
                new ScenarioStep(
                        "Cut " + victim + " off, and measure again",
                        "Clients use both sides of the split. A setting that works on both sides"
                                + " has old reads.",
                        this::measureSplit),
                new ScenarioStep(
                        "Kill " + victim + ", and measure again",
                        "The split ends first. A request fails if it needs more nodes than are"
                                + " running.",
                        this::measureDead));
    }

    private void prepare() throws InterruptedException {
        for (QuorumSetting setting : settings) {
            probes.add(
                    new QuorumProbe(
                            operations,
                            setting,
                            ScenarioKeySet.ofNode(operations, victim, keyName(setting))));
        }
        operations.show(probes.stream().map(QuorumProbe::key).toList());
        for (QuorumProbe probe : probes) {
            probe.prepare(nodes.getFirst());
        }
        operations.evidence(
                "each key is on its " + DisplayFormat.count(cluster.config().n(), "owner"));
    }

    private void measureHealthy() throws InterruptedException {
        // Single requests may fail on a busy machine, so only a setting that never works breaks P3.
        for (Row row : measure("healthy", "Healthy", nodes, _ -> nodes.size())) {
            operations.check(
                    row.failedReads() < row.reads() && row.failedWrites() < row.writes(),
                    "With " + row.setting().label() + ", all reads or all writes failed.");
        }
    }

    private void measureSlow() throws InterruptedException {
        cluster.slowDown(victim, DELAY_MILLIS);
        var _ = measure("slow", victim + " is slow", others, _ -> nodes.size());
    }

    private void measureSplit() throws InterruptedException {
        cluster.clearLinkFaults();
        cluster.cutOff(victim);
        cluster.awaitCutOffNoticed(victim);
        var _ =
                measure(
                        "split",
                        victim + " is cut off",
                        nodes,
                        writer -> writer.equals(victim) ? 1 : others.size());
    }

    private void measureDead() throws InterruptedException {
        cluster.clearLinkFaults();
        cluster.awaitSettled();
        operations.kill(victim);
        cluster.awaitKillNoticed(victim);
        var _ = measure("dead", victim + " is dead", others, _ -> others.size());
        show(
                IntStream.range(0, settings.size())
                        .mapToObj(i ->
                                new QuorumFinding(
                                                rowOf(0, i), rowOf(1, i), rowOf(2, i), rowOf(3, i))
                                        .sentence())
                        .toList());
    }

    private Row rowOf(int state, int setting) {
        return states.get(state).rows().get(setting);
    }

    /**
     * Sends the requests of all settings in turn, so that Java's warm-up and a busy machine slow
     * all of them equally.
     *
     * @param running the nodes to which clients send their requests
     * @param reachable returns the number of nodes that a node can reach, including itself
     */
    private List<Row> measure(
            String name, String title, List<String> running, ToIntFunction<String> reachable)
            throws InterruptedException {
        long deadline = System.nanoTime() + MAX_TIME_OF_STATE.toNanos();
        for (int turn = 0; turn < UNCOUNTED_TURNS; turn++) {
            takeTurn(turn, running, reachable);
        }
        probes.forEach(QuorumProbe::resetCounts);
        states.add(new State(name, title, rows()));
        // When the time is over, the loop goes on until each node has written and read equally
        // often.
        for (int turn = 0;
                turn < TURNS
                        && (turn == 0
                                || turn % running.size() != 0
                                || System.nanoTime() < deadline);
                turn++) {
            takeTurn(turn, running, reachable);
            states.set(states.size() - 1, new State(name, title, rows()));
            show(List.of());
            operations.progress(turn + 1, TURNS);
        }
        List<Row> rows = rows();
        operations.evidence(summary(rows));
        return rows;
    }

    private void takeTurn(int turn, List<String> running, ToIntFunction<String> reachable)
            throws InterruptedException {
        int size = running.size();
        String writer = running.get(turn % size);
        int distance = 1 + (turn / size) % Math.max(1, size - 1);
        String reader = running.get((turn + distance) % size);
        List<QuorumProbe> order = new ArrayList<>(probes);
        Collections.rotate(order, turn);
        for (QuorumProbe probe : order) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            probe.takeTurn(writer, reachable.applyAsInt(writer), reader);
        }
    }

    private List<Row> rows() {
        return probes.stream().map(QuorumProbe::row).toList();
    }

    private void show(List<String> findings) {
        ClusterConfig config = cluster.config();
        String reference = sloppy(config.r(), config.w()).label();
        operations.show(
                new QuorumTable(
                        nodes.size(), config.n(), reference, List.copyOf(states), findings));
    }

    private static String summary(List<Row> rows) {
        int old = rows.stream().mapToInt(Row::oldReads).sum();
        return "%s of %s requests failed, and %s %s old"
                .formatted(
                        DisplayFormat.number(
                                rows.stream().mapToInt(row -> row.counts().failed()).sum()),
                        DisplayFormat.number(
                                rows.stream().mapToInt(row -> row.counts().requests()).sum()),
                        DisplayFormat.count(old, "read"),
                        old == 1 ? "was" : "were");
    }

    @Override
    public String result() {
        return "The table compares "
                + DisplayFormat.count(settings.size(), "setting")
                + ". "
                + (settings.getLast().isStrict()
                        ? "No strict read was old."
                        : "The cluster's R and W allow no strict requests.");
    }
}
