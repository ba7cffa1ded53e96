package dev.minidynamo.dashboard.scenario;

import static dev.minidynamo.dashboard.scenario.ScenarioOperations.duration;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ExplainedRequest;

import java.util.List;

/** Writes are refused while fewer than W nodes are up. */
final class QuorumLossScenario implements Scenario.Script {

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final List<String> nodes;
    private final int needed;
    private final List<String> victims;
    private final String before;
    private final String during;
    private final String after;
    private long refusalMicros;
    private long recoveryMillis;

    QuorumLossScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.nodes = cluster.nodes();
        this.needed = cluster.config().w();
        operations.check(needed > 1, "This scenario needs a cluster with W=2 or more.");
        this.victims = nodes.subList(needed - 1, nodes.size());
        this.before = operations.key("tea");
        this.during = operations.key("soup");
        this.after = operations.key("fruit");
    }

    @Override
    public List<ScenarioStep> steps() {
        return List.of(
                new ScenarioStep(
                        "Write tea while all nodes are up",
                        "Each owner of tea has its value.",
                        this::writeBefore),
                new ScenarioStep(
                        "Kill " + DisplayFormat.list(victims),
                        "The headline says that writes are refused.",
                        this::kill),
                new ScenarioStep(
                        "Try to write soup",
                        "The write is refused, because too few nodes can store it.",
                        this::writeDuring),
                new ScenarioStep(
                        "Start " + victims.getFirst() + ", and write fruit",
                        "The write succeeds as soon as " + needed + " nodes are up.",
                        this::writeAfter));
    }

    private ExplainedRequest write(String key, String value) {
        return cluster.write(nodes.getFirst(), key, value);
    }

    private void writeBefore() {
        operations.show(List.of(before, during, after));
        ExplainedRequest write = write(before, "mint");
        operations.showPut(nodes.getFirst(), before, "mint", write);
        operations.checkStored(before, write);
        operations.evidence("the write succeeded after " + DisplayFormat.micros(write.micros()));
    }

    private void kill() {
        operations.kill(victims.toArray(String[]::new));
        operations.evidence(
                "%d of %d nodes up, and a write needs W=%d"
                        .formatted(needed - 1, nodes.size(), needed));
    }

    /**
     * Checks that writes are refused. Until the coordinator has noticed that the other nodes are
     * down, it still sends the write to the replicas, so the step also waits for a write that is
     * rejected without being sent.
     */
    private void writeDuring() throws InterruptedException {
        checkRefused(write(during, "leek"));
        cluster.await(
                "a write to be refused before it is sent to any replica",
                () -> write(during, "leek").rejected());
        checkRefused(write(during, "leek"));
    }

    private void checkRefused(ExplainedRequest write) {
        operations.showPut(nodes.getFirst(), during, "leek", write);
        operations.check(
                write.status() == 503,
                ScenarioExchange.describe("write", during, write) + " It should have got 503.");
        refusalMicros = write.micros();
        String effect = write.rejected() ? "nothing was stored" : "it may still take effect";
        operations.evidence(
                "refused with 503 after " + DisplayFormat.micros(refusalMicros) + ": " + effect);
    }

    private void writeAfter() throws InterruptedException {
        operations.start(victims.getFirst());
        recoveryMillis =
                cluster.await(
                        "a write to succeed",
                        () -> {
                            ExplainedRequest write = write(after, "plum");
                            operations.checkStored(after, write);
                            operations.showPut(nodes.getFirst(), after, "plum", write);
                            return true;
                        });
        operations.evidence(
                "the write succeeded "
                        + duration(recoveryMillis)
                        + " after "
                        + victims.getFirst()
                        + " was up");
    }

    @Override
    public String result() {
        return "With %d of %d nodes up and W=%d, a write got 503 after %s. Writes succeeded again %s after %s was back."
                .formatted(
                        needed - 1,
                        nodes.size(),
                        needed,
                        DisplayFormat.micros(refusalMicros),
                        duration(recoveryMillis),
                        victims.getFirst());
    }
}
