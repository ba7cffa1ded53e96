package dev.minidynamo.dashboard.scenario;

import static dev.minidynamo.dashboard.scenario.ScenarioOperations.duration;

import dev.minidynamo.dashboard.scenario.ScenarioKeySet.Word;

import java.util.List;

/**
 * A replica misses writes for which there are no hints, and one kind of repair brings them (Dynamo
 * §4.7, §5). The replica is cut off rather than killed, because a node that starts can catch up
 * even while anti-entropy is paused.
 */
final class MissedWritesScenario implements Scenario.Script {

    enum Repair {
        ANTI_ENTROPY,
        READS
    }

    private static final int KEYS = ScenarioKeySet.OF_ONE_NODE;

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final Repair repair;
    private final ScenarioKeySet keys;
    private final String writer;
    private final String victim;
    private int reads;
    private long repairMillis;

    MissedWritesScenario(ScenarioOperations operations, Repair repair) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.repair = repair;
        this.keys = new ScenarioKeySet(operations);
        this.writer = cluster.nodes().get(0);
        this.victim = cluster.nodes().get(1);
    }

    @Override
    public List<ScenarioStep> steps() {
        String repaired = "The old copies on " + victim + " get the new values";
        return List.of(
                keys.firstStep(victim, writer),
                new ScenarioStep(
                        "Cut " + victim + " off, and write new values",
                        "The copies on "
                                + victim
                                + " become old. Each yellow tag is a hint: a write that another"
                                + " node keeps for "
                                + victim
                                + ".",
                        this::writeWithoutVictim),
                new ScenarioStep(
                        "Throw the hints away",
                        "The yellow tags disappear, as if the hints had expired.",
                        this::dropHints),
                new ScenarioStep(
                        "Connect " + victim + " again, with anti-entropy paused",
                        "The copies on "
                                + victim
                                + " stay old, although it is up. Nothing repairs them.",
                        this::connect),
                switch (repair) {
                    case ANTI_ENTROPY ->
                            new ScenarioStep(
                                    "Let anti-entropy compare the replicas",
                                    repaired + ", although no client reads them.",
                                    this::runAntiEntropy);
                    case READS ->
                            new ScenarioStep(
                                    "Read every key through " + writer,
                                    repaired + ", because each read compares the replicas.",
                                    this::read);
                });
    }

    private void writeWithoutVictim() throws InterruptedException {
        cluster.setAntiEntropyEnabled(false);
        cluster.setHintDeliveryEnabled(false);
        operations.evidence("anti-entropy and the delivery of hints are paused");
        cluster.cutOff(victim);
        keys.put(writer, Word.SECOND);
        cluster.await("a hint for each key", () -> cluster.hintsFor(victim) >= KEYS);
        operations.evidence(
                "%d writes succeeded, and %d hints wait for %s"
                        .formatted(KEYS, cluster.hintsFor(victim), victim));
    }

    private void dropHints() throws InterruptedException {
        long dropped = cluster.hintsFor(victim);
        cluster.dropHints(victim);
        cluster.await("the hints to be gone", () -> cluster.hintsFor(victim) == 0);
        operations.evidence(
                dropped + " hints were dropped, so no node knows what " + victim + " missed");
    }

    private void connect() throws InterruptedException {
        cluster.clearLinkFaults();
        cluster.await(
                writer + " to reach " + victim, () -> !cluster.report(writer).suspects(victim));
        cluster.await(
                "all copies to be old on " + victim, () -> keys.missingOn(victim, writer) == KEYS);
        operations.evidence("all " + KEYS + " copies on " + victim + " are old");
    }

    private void runAntiEntropy() throws InterruptedException {
        cluster.setAntiEntropyEnabled(true);
        repairMillis = keys.awaitOn(victim, writer);
        operations.check(
                cluster.hintsFor(victim) == 0,
                "A hint was stored, so this does not prove that anti-entropy is enough.");
        operations.evidence("no copy on " + victim + " is old after " + duration(repairMillis));
    }

    private void read() throws InterruptedException {
        repairMillis =
                cluster.await(
                        "the repairs",
                        () -> {
                            keys.checkAllReadable(writer, Word.SECOND);
                            reads += KEYS;
                            return keys.missingOn(victim, writer) == 0;
                        });
        keys.showRequests("Get " + KEYS + " keys through " + writer, "all have the new value");
        operations.evidence("no copy on " + victim + " is old after " + reads + " reads");
    }

    @Override
    public String result() {
        String before = "%s had %d old copies, and no hints were left. ".formatted(victim, KEYS);
        return before
                + switch (repair) {
                    case ANTI_ENTROPY ->
                            "Anti-entropy repaired all of them within %s, without a single read."
                                    .formatted(duration(repairMillis));
                    case READS ->
                            "%d reads repaired all of them within %s, while anti-entropy was paused."
                                    .formatted(reads, duration(repairMillis));
                };
    }
}
