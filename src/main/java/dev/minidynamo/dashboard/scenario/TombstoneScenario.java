package dev.minidynamo.dashboard.scenario;

import static dev.minidynamo.dashboard.scenario.ScenarioOperations.duration;

import java.util.List;

/** A replica that has missed a delete does not bring the value back. */
final class TombstoneScenario implements Scenario.Script {

    private static final int KEYS = ScenarioKeySet.OF_ONE_NODE;

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final ScenarioKeySet keys;
    private final String writer;
    private final String victim;
    private int reads;

    TombstoneScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.keys = new ScenarioKeySet(operations);
        this.writer = cluster.nodes().get(0);
        this.victim = cluster.nodes().get(1);
    }

    @Override
    public List<ScenarioStep> steps() {
        return List.of(
                keys.firstStep(victim, writer),
                new ScenarioStep(
                        "Kill " + victim + ", and delete the keys",
                        "The other owners store “deleted”, a tombstone. "
                                + victim
                                + " still has the old values on its disk.",
                        this::delete),
                new ScenarioStep(
                        "Start " + victim + ", and read every key at once",
                        "The tombstones replace the old values on "
                                + victim
                                + ", and not the other way round.",
                        this::restart),
                new ScenarioStep(
                        "Let the replicas compare their data",
                        "No value returns when anti-entropy runs.",
                        this::compare),
                new ScenarioStep(
                        "Read every key again through every node",
                        "Every owner still says “deleted”.",
                        this::readAgain));
    }

    private void delete() {
        operations.kill(victim);
        keys.delete(writer);
    }

    private void restart() throws InterruptedException {
        operations.start(victim);
        reads += keys.checkAllDeleted("at once");
    }

    private void compare() throws InterruptedException {
        cluster.setAntiEntropyEnabled(true);
        long tookMillis =
                cluster.await("every replica to hold the delete", () -> keys.onAllOwners(writer));
        operations.evidence(
                "every replica holds the acknowledged delete after " + duration(tookMillis));
        cluster.await("all hints to be delivered", () -> cluster.hintsFor(victim) == 0);
        long rounds = comparisons();
        cluster.await("another comparison by " + victim, () -> comparisons() > rounds);
        operations.evidence(victim + " compared its data with another replica");
    }

    private long comparisons() {
        return cluster.report(victim).antiEntropy().peers().stream()
                .mapToLong(peer -> peer.rounds())
                .sum();
    }

    private void readAgain() {
        reads += keys.checkAllDeleted("again");
        operations.check(keys.onAllOwners(writer), "A replica no longer holds the delete.");
    }

    @Override
    public String result() {
        return "%s came back with %d old values on its disk. None of %d reads returned one, and every owner now has the tombstones."
                .formatted(victim, KEYS, reads);
    }
}
