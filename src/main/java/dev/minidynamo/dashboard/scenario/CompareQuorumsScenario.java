package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.QuorumTable.Row;
import dev.minidynamo.api.QuorumTable.State;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.scenario.QuorumProbe.Setting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Measures what several choices of R and W cost in a healthy cluster, with a dead node and in a
 * split.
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
    private static final Duration MAX_TIME_OF_STATE = Duration.ofSeconds(15);

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final List<String> nodes;

    /**
     * The node that dies, and is cut off later. It owns all keys, so that its faults affect them.
     */
    private final String victim;

    private final List<String> others;
    private final List<Setting> settings;
    private final List<QuorumProbe> probes = new ArrayList<>();
    private final List<State> states = new ArrayList<>();

    CompareQuorumsScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.nodes = cluster.nodes();
        operations.check(nodes.size() > 1, "This scenario needs at least two nodes.");
        this.victim = nodes.getLast();
        this.others = nodes.subList(0, nodes.size() - 1);
        this.settings = Setting.allFor(cluster.config());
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
                                + " misses a successful write.",
                        this::measureHealthy),
                new ScenarioStep(
                        "Kill " + victim + ", and measure again",
                        "A request fails if it needs more nodes than are running.",
                        this::measureDead),
                new ScenarioStep(
                        "Start " + victim + " again",
                        "The node gets the writes that it has missed.",
                        this::restart),
                new ScenarioStep(
                        "Cut " + victim + " off, and measure again",
                        "Clients use both sides of the split. A setting that works on both sides"
                                + " has old reads.",
                        this::measureSplit));
    }

    private void prepare() throws InterruptedException {
        for (Setting setting : settings) {
            probes.add(
                    new QuorumProbe(
                            operations,
                            setting,
                            ScenarioKeySet.ofNode(operations, victim, setting.keyName())));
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
                    "With " + row.setting() + ", all reads or all writes failed.");
        }
    }

    private void measureDead() throws InterruptedException {
        operations.kill(victim);
        cluster.awaitKillNoticed(victim);
        var _ = measure("dead", victim + " is dead", others, _ -> others.size());
    }

    private void restart() throws InterruptedException {
        operations.start(victim);
        cluster.awaitSettled();
    }

    private void measureSplit() throws InterruptedException {
        cluster.cutOff(victim);
        cluster.awaitCutOffNoticed(victim);
        var _ =
                measure(
                        "split",
                        victim + " is cut off",
                        nodes,
                        writer -> writer.equals(victim) ? 1 : others.size());
        show(
                IntStream.range(0, settings.size())
                        .mapToObj(i ->
                                new QuorumFinding(rowOf(0, i), rowOf(1, i), rowOf(2, i)).sentence())
                        .toList());
    }

    private Row rowOf(int state, int setting) {
        return states.get(state).rows().get(setting);
    }

    /**
     * Sends the requests of all settings in turn, so that Java's warm-up and a busy machine slow
     * all of them equally.
     *
     * @param reachable returns the number of nodes that a node can reach, including itself
     */
    private List<Row> measure(
            String name, String title, List<String> running, ToIntFunction<String> reachable)
            throws InterruptedException {
        probes.forEach(QuorumProbe::resetCounts);
        states.add(new State(name, title, rows()));
        List<QuorumProbe> order = new ArrayList<>(probes);
        int size = running.size();
        long deadline = System.nanoTime() + MAX_TIME_OF_STATE.toNanos();
        // When the time is over, the loop goes on until each node has written and read equally
        // often.
        for (int turn = 0;
                turn < TURNS && (turn % size != 0 || System.nanoTime() < deadline);
                turn++) {
            String writer = running.get(turn % size);
            int distance = 1 + (turn / size) % Math.max(1, size - 1);
            String reader = running.get((turn + distance) % size);
            for (QuorumProbe probe : order) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                probe.takeTurn(writer, reachable.applyAsInt(writer), reader);
            }
            Collections.rotate(order, 1);
            states.set(states.size() - 1, new State(name, title, rows()));
            show(List.of());
            operations.progress(turn + 1, TURNS);
        }
        List<Row> rows = rows();
        operations.evidence(summary(rows));
        return rows;
    }

    private List<Row> rows() {
        return probes.stream().map(QuorumProbe::row).toList();
    }

    private void show(List<String> findings) {
        operations.show(
                new QuorumTable(nodes.size(), cluster.config().n(), List.copyOf(states), findings));
    }

    private static String summary(List<Row> rows) {
        int old = rows.stream().mapToInt(Row::oldReads).sum();
        return "%s of %s requests failed, and %s %s old"
                .formatted(
                        DisplayFormat.number(
                                rows.stream()
                                        .mapToInt(row -> row.failedReads() + row.failedWrites())
                                        .sum()),
                        DisplayFormat.number(
                                rows.stream().mapToInt(row -> row.reads() + row.writes()).sum()),
                        DisplayFormat.count(old, "read"),
                        old == 1 ? "was" : "were");
    }

    @Override
    public String result() {
        return summary(states.stream().flatMap(state -> state.rows().stream()).toList())
                + (settings.getLast().isStrict()
                        ? ". No strict read was old."
                        : ". The cluster's R and W allow no strict requests.");
    }
}
