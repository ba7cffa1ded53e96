package dev.minidynamo.dashboard.scenario;

import static dev.minidynamo.dashboard.scenario.ScenarioOperations.duration;

import dev.minidynamo.dashboard.scenario.ScenarioKeySet.Word;

import java.util.ArrayList;
import java.util.List;

/** Another node keeps the writes for a dead replica, and delivers them later (Dynamo §4.6). */
final class HandoffScenario implements Scenario.Script {

    private static final int KEYS = ScenarioKeySet.OF_ONE_NODE;

    private static final String ADD_BY_HAND =
            "A fallback needs one more node, which this dashboard cannot start. Under Compose, add"
                    + " it with: docker compose --profile grow up -d n4";

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final ScenarioKeySet keys;
    private final String writer;
    private final String victim;
    private String addedNode = "";
    private String keeper = "";

    HandoffScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.keys = new ScenarioKeySet(operations);
        this.writer = cluster.nodes().get(0);
        this.victim = cluster.nodes().get(1);
    }

    @Override
    public List<ScenarioStep> steps() {
        List<ScenarioStep> steps = new ArrayList<>();
        boolean withFallback = hasFallbacks() || cluster.canAddNodes();
        if (!withFallback) {
            steps.add(
                    new ScenarioStep(
                            "Go on without a fallback",
                            ADD_BY_HAND,
                            () -> operations.evidence("this dashboard cannot start nodes")));
        } else if (!hasFallbacks()) {
            steps.add(
                    new ScenarioStep(
                            "Add a node, so that each key has a fallback",
                            "So far, every node owns every key. Now each key gets a spare node that"
                                + " can stand in for a dead owner: its fallback. The ring chooses"
                                + " it.",
                            this::addFallback));
        }
        steps.add(keys.firstStep(victim, writer));
        steps.add(
                new ScenarioStep(
                        "Pause anti-entropy, and kill " + victim,
                        victim
                                + " is down. Anti-entropy, the repair in the background, is paused"
                                + " so that only hints can bring "
                                + victim
                                + " what it misses.",
                        this::kill));
        steps.add(
                new ScenarioStep(
                        "Write a new value for each key",
                        (withFallback
                                        ? "The copies on %1$s become old. The fallback stands in"
                                              + " for %1$s, and keeps each write as a hint: a"
                                              + " yellow tag. A quorum that may include a fallback"
                                              + " is called sloppy."
                                        : "The copies on %1$s become old. Each yellow tag is a"
                                              + " hint: a write that another node keeps for %1$s.")
                                .formatted(victim),
                        this::write));
        steps.add(
                new ScenarioStep(
                        "Kill and restart the "
                                + (withFallback ? "fallback" : "node with the hints"),
                        "The hints are on its disk, so it still has them when it is back.",
                        this::restartKeeper));
        steps.add(
                new ScenarioStep(
                        "Cut " + victim + " off, and start it",
                        "A node starts with anti-entropy switched on, so the cut keeps that repair"
                                + " out until it is paused again. "
                                + victim
                                + " still has the old values.",
                        this::startCutOff));
        steps.add(
                new ScenarioStep(
                        "Connect " + victim + ", and wait for the hints",
                        "The cut ends. As soon as the nodes notice that, the hints are delivered,"
                                + " and "
                                + victim
                                + " gets the new values from them.",
                        this::deliver));
        return steps;
    }

    private boolean hasFallbacks() {
        return cluster.nodes().size() > cluster.config().n();
    }

    private void addFallback() {
        addedNode = cluster.join();
        operations.evidence(addedNode + " has joined and leaves at the end");
    }

    private void kill() throws InterruptedException {
        cluster.setAntiEntropyEnabled(false);
        operations.kill(victim);
    }

    private void write() throws InterruptedException {
        keys.put(writer, Word.SECOND);
        cluster.await("a hint for each key", () -> cluster.hintsFor(victim) >= KEYS);
        operations.openReplayAtLastFault();
        keeper = cluster.keeperOfHints(victim);
        long hints = cluster.hintsFor(victim);
        operations.evidence(
                hasFallbacks()
                        ? keeper + " is next on the ring and stands in for " + victim
                        : "no other node can stand in for "
                                + victim
                                + ", so the coordinator keeps the hints");
        operations.evidence(
                "%d writes succeeded, and %s keeps %d hints for %s"
                        .formatted(KEYS, keeper, hints, victim));
    }

    private void restartKeeper() throws InterruptedException {
        operations.kill(keeper);
        operations.start(keeper);
        cluster.await("the hints on disk", () -> cluster.hintsFor(victim) >= KEYS);
        operations.evidence(
                "%s is back, and found %d hints on its disk"
                        .formatted(keeper, cluster.hintsFor(victim)));
    }

    private void startCutOff() throws InterruptedException {
        operations.cutOff(victim, "to keep anti-entropy out");
        operations.start(victim); // this also pauses its anti-entropy
    }

    private void deliver() throws InterruptedException {
        cluster.clearLinkFaults();
        long deliveryMillis =
                cluster.await("all hints to be delivered", () -> cluster.hintsFor(victim) == 0);
        operations.evidence("all hints were delivered after " + duration(deliveryMillis));
        keys.awaitOn(victim, writer);
        long pulled = cluster.report(victim).antiEntropy().totalPulled();
        operations.check(
                pulled == 0,
                "Anti-entropy brought it " + pulled + " keys, so the hints were not enough.");
        operations.evidence(
                "%s has all %d new values, and anti-entropy brought none".formatted(victim, KEYS));
    }

    @Override
    public String result() {
        return "All %d writes succeeded while %s was down. %s kept the hints through a kill, and delivered them once it could reach %s."
                        .formatted(KEYS, victim, keeper, victim)
                + (addedNode.isEmpty()
                        ? ""
                        : " "
                                + addedNode
                                + " was added only for this run; anti-entropy moves its keys"
                                + " back.");
    }
}
