package dev.minidynamo.dashboard.scenario;

import static dev.minidynamo.dashboard.scenario.ScenarioOperations.duration;

import dev.minidynamo.dashboard.scenario.ScenarioKeySet.Word;

import java.util.ArrayList;
import java.util.List;

/** Another node keeps the writes for a dead replica, and delivers them later (Dynamo §4.6). */
final class HandoffScenario implements Scenario.Script {

    private static final int KEYS = ScenarioKeySet.OF_ONE_NODE;

    private final ScenarioOperations cluster;
    private final ScenarioKeySet keys;
    private final String writer;
    private final String victim;
    private String keeper = "";
    private long hints;
    private long deliveryMillis;

    HandoffScenario(ScenarioOperations cluster) {
        this.cluster = cluster;
        this.keys = new ScenarioKeySet(cluster);
        this.writer = cluster.nodes().get(0);
        this.victim = cluster.nodes().get(1);
    }

    @Override
    public List<ScenarioStep> steps() {
        List<ScenarioStep> steps = new ArrayList<>();
        if (!hasFallbacks()) {
            steps.add(
                    new ScenarioStep(
                            "Add a node that can stand in for others",
                            "A new node appears.",
                            this::addFallback));
        }
        steps.add(keys.firstStep(victim, writer));
        steps.add(
                new ScenarioStep(
                        "Pause anti-entropy, and kill " + victim,
                        victim + " turns grey, and shows what it had last.",
                        this::kill));
        steps.add(
                new ScenarioStep(
                        "Write a new value for each key",
                        "The copies on "
                                + victim
                                + " become old. Each yellow tag is a hint: a write that another"
                                + " node keeps for "
                                + victim
                                + ".",
                        this::write));
        steps.add(
                new ScenarioStep(
                        "Kill and restart the node with the hints",
                        "That node turns grey, and comes back with the yellow tags.",
                        this::restartKeeper));
        steps.add(
                new ScenarioStep(
                        "Start " + victim + ", and wait for the hints",
                        "The yellow tags disappear, and " + victim + " gets the new values.",
                        this::deliver));
        return steps;
    }

    private boolean hasFallbacks() {
        return cluster.nodes().size() > cluster.config().n();
    }

    /** If no node can be added, the scenario goes on without a fallback. */
    private void addFallback() {
        try {
            cluster.evidence(cluster.join() + " has joined and leaves at the end");
        } catch (ScenarioFailedException e) {
            cluster.evidence(String.valueOf(e.getMessage()));
        }
    }

    private void kill() throws InterruptedException {
        cluster.setAntiEntropyEnabled(false);
        cluster.kill(victim);
    }

    private void write() throws InterruptedException {
        keys.put(writer, Word.SECOND);
        cluster.await("a hint for each key", () -> cluster.hintsFor(victim) >= KEYS);
        keeper = cluster.keeperOfHints(victim);
        hints = cluster.hintsFor(victim);
        cluster.evidence(
                hasFallbacks()
                        ? keeper + " is next on the ring and stands in for " + victim
                        : "no other node can stand in for "
                                + victim
                                + ", so the coordinator keeps the hints");
        cluster.evidence(
                "%d writes succeeded, and %s keeps %d hints for %s"
                        .formatted(KEYS, keeper, hints, victim));
    }

    private void restartKeeper() throws InterruptedException {
        cluster.kill(keeper);
        cluster.start(keeper);
        cluster.await("the hints on disk", () -> cluster.hintsFor(victim) >= KEYS);
        cluster.evidence(
                "%s is back, and found %d hints on its disk"
                        .formatted(keeper, cluster.hintsFor(victim)));
    }

    private void deliver() throws InterruptedException {
        cluster.cutOff(victim); // so that anti-entropy cannot run before start() disables it
        cluster.start(victim);
        cluster.clearLinkFaults();
        deliveryMillis =
                cluster.await("all hints to be delivered", () -> cluster.hintsFor(victim) == 0);
        cluster.evidence("all hints were delivered after " + duration(deliveryMillis));
        keys.awaitOn(victim, writer);
        long pulled = cluster.report(victim).antiEntropy().totalPulled();
        cluster.check(
                pulled == 0,
                "Anti-entropy brought it " + pulled + " keys, so the hints were not enough.");
        cluster.evidence(
                "%s has all %d new values, and anti-entropy brought none".formatted(victim, KEYS));
    }

    @Override
    public String result() {
        return "All %d writes succeeded while %s was down. %s kept %d hints through a kill, and delivered them within %s once it could reach %s."
                .formatted(KEYS, victim, keeper, hints, duration(deliveryMillis), victim);
    }
}
