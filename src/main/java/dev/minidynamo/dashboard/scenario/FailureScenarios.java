package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.process.NodeProcessControl.Action;
import dev.minidynamo.dashboard.scenario.ScenarioClient.Write;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The steps of the scenarios in which nodes fail. */
final class FailureScenarios {

    private static final int KEYS = ScenarioKeySet.OF_ONE_NODE;
    private static final String MISSED = "missed by one";

    private FailureScenarios() {}

    static void handoff(ScenarioOperations run) throws InterruptedException {
        boolean fallback = run.nodes().size() > run.config().n() || addStandIn(run);
        awaitKeys(run);
        String writer = run.nodes().get(0);
        String victim = run.nodes().get(1);
        ScenarioKeySet keys = ScenarioKeySet.of(run, victim);

        run.step("Pause anti-entropy, kill " + victim);
        run.antiEntropy(false);
        run.kill(victim);

        run.step("Continue to write");
        keys.put(writer, "soup");

        run.step("Check that a hint is stored for each write");
        run.await("a hint for each key", () -> run.hintsFor(victim) >= KEYS);
        String keeper = run.keeperOfHints(victim);
        run.evidence(run.hintsFor(victim) + " hints for " + victim + " are stored on " + keeper);
        run.evidence(
                fallback
                        ? keeper + " is next on the ring and stands in for " + victim
                        : "no other node can stand in for "
                                + victim
                                + ", so the coordinator keeps the hints");

        run.step("Kill and restart " + keeper + ", which stores the hints");
        run.kill(keeper);
        run.start(keeper);
        run.await("the hints on disk", () -> run.hintsFor(victim) >= KEYS);
        run.evidence(run.hintsFor(victim) + " hints for " + victim + " were on its disk");

        run.step("Start " + victim + " and wait for the hints");
        run.cutOff(victim); // so that anti-entropy cannot run before start() disables it
        run.start(victim);
        run.mendLinks();
        long took = run.await("all hints to be delivered", () -> run.hintsFor(victim) == 0);
        run.evidence("all hints were delivered after " + took + " ms");

        run.step("Check the data of " + victim);
        run.await(victim + " to hold every version", () -> keys.missingOn(victim, writer) == 0);
        run.evidence(victim + " has the acknowledged version of all " + KEYS + " keys");
        long pulled = run.report(victim).antiEntropy().totalPulled();
        run.check(
                pulled == 0,
                "Anti-entropy brought it " + pulled + " keys, so the hints were not enough.");
        run.evidence("anti-entropy brought it none of them");
    }

    /**
     * Waits until every node has received the keys that it owns. A node that lacks keys would fetch
     * them after its next start, together with the writes that it misses in the scenario.
     */
    private static void awaitKeys(ScenarioOperations run) throws InterruptedException {
        run.await(
                "every node to have its keys",
                () ->
                        run.reports().values().stream()
                                .allMatch(node -> node.synchronised() && node.pending().isEmpty()));
    }

    /**
     * Adds a node to a cluster that has no fallbacks, because every node is a replica of every key.
     * Returns false if no node can be added.
     */
    private static boolean addStandIn(ScenarioOperations run) throws InterruptedException {
        run.step("Add a node that can stand in for others");
        try {
            run.evidence(run.join() + " has joined and leaves at the end");
            return true;
        } catch (ScenarioFailedException e) {
            run.evidence(String.valueOf(e.getMessage()));
            return false;
        }
    }

    static void tombstone(ScenarioOperations run) throws InterruptedException {
        String other = run.nodes().get(0);
        String victim = run.nodes().get(1);
        ScenarioKeySet keys = ScenarioKeySet.of(run, victim);

        run.step("Write keys and wait until " + victim + " has them");
        keys.put(other, "to be deleted");
        run.await(victim + " to hold them", () -> keys.missingOn(victim, other) == 0);
        run.evidence(victim + " holds all " + KEYS + " values");

        run.step("Kill " + victim + " and delete the keys");
        run.kill(victim);
        keys.delete(other);

        run.step("Start " + victim + " with its old values and read at once");
        run.start(victim);
        keys.readNothing();

        run.step("Wait for handoff and anti-entropy");
        run.antiEntropy(true);
        long took = run.await("every replica to hold the delete", () -> keys.onAllOwners(other));
        run.evidence("every replica holds the acknowledged delete after " + took + " ms");
        run.await("all hints to be delivered", () -> run.hintsFor(victim) == 0);
        long rounds = comparisons(run, victim);
        run.await("another comparison by " + victim, () -> comparisons(run, victim) > rounds);
        run.evidence(victim + " compared its data with another replica once more");

        run.step("Read again through every node");
        keys.readNothing();
        run.check(keys.onAllOwners(other), "A replica no longer holds the delete.");
    }

    private static long comparisons(ScenarioOperations run, String node) {
        return run.report(node).antiEntropy().peers().stream().mapToLong(p -> p.rounds()).sum();
    }

    static void coldKeys(ScenarioOperations run) throws InterruptedException {
        String other = run.nodes().get(0);
        String victim = run.nodes().get(1);
        ScenarioKeySet keys = miss(run, victim, other);

        run.step("Let anti-entropy run");
        run.antiEntropy(true);
        long took =
                run.await("every key to be on " + victim, () -> keys.missingOn(victim, other) == 0);
        run.evidence("no key is missing after " + took + " ms");
        run.evidence(
                victim + " pulled " + run.report(victim).antiEntropy().totalPulled() + " keys");
        run.check(
                run.hintsFor(victim) == 0,
                "A hint was stored, so this does not prove that anti-entropy is enough.");
    }

    static void readRepair(ScenarioOperations run) throws InterruptedException {
        String other = run.nodes().get(0);
        String victim = run.nodes().get(1);
        ScenarioKeySet keys = miss(run, victim, other);

        run.step("Read every key through " + other + " until " + victim + " is repaired");
        long took =
                run.await(
                        "the repairs",
                        () -> {
                            keys.readAll(other, MISSED);
                            return keys.missingOn(victim, other) == 0;
                        });
        run.evidence("no key is missing " + took + " ms after the first read");
    }

    /**
     * Makes a node miss writes for which there are no hints. It is cut off rather than killed,
     * because a node that starts can catch up even while anti-entropy is paused.
     */
    private static ScenarioKeySet miss(ScenarioOperations run, String victim, String other)
            throws InterruptedException {
        awaitKeys(run);
        ScenarioKeySet keys = ScenarioKeySet.of(run, victim);

        run.step("Pause anti-entropy and handoff, cut off " + victim + " and write");
        run.antiEntropy(false);
        run.hintDelivery(false);
        run.cutOff(victim);
        keys.put(other, MISSED);

        run.step("Drop the hints");
        run.await("a hint for each key", () -> run.hintsFor(victim) >= KEYS);
        long dropped = run.hintsFor(victim);
        run.dropHints(victim);
        run.await("the hints to be gone", () -> run.hintsFor(victim) == 0);
        run.evidence(
                dropped + " hints were dropped. No node knows which writes " + victim + " missed");

        run.step("Connect " + victim + " again");
        run.mendLinks();
        run.await(
                "all keys to be missing on " + victim, () -> keys.missingOn(victim, other) == KEYS);
        run.evidence("all " + KEYS + " keys are missing on it");
        return keys;
    }

    static void durability(ScenarioOperations run) throws InterruptedException {
        String[] all = run.nodes().toArray(String[]::new);
        Map<String, String> acknowledged = new ConcurrentHashMap<>();
        AtomicBoolean writing = new AtomicBoolean(true);
        AtomicInteger tried = new AtomicInteger();

        run.step("Kill all nodes while clients write through them");
        ExecutorService writers = Executors.newCachedThreadPool();
        for (int i = 0; i < 2 * all.length; i++) {
            String through = all[i % all.length];
            writers.execute(() -> {
                Write write;
                do {
                    String key = run.key(tried.incrementAndGet());
                    String value = "written through " + through;
                    write = run.write(through, key, value);
                    if (write.acknowledged()) {
                        acknowledged.put(key, value);
                    }
                } while (writing.get() && write.status() != 0);
            });
        }
        try {
            run.await("200 acknowledged writes", () -> acknowledged.size() >= 200);
            run.kill(all);
        } finally {
            writing.set(false);
            writers.close();
        }
        run.evidence(acknowledged.size() + " of " + tried + " writes were acknowledged before");

        run.step("Start all nodes");
        run.start(all);

        run.step("Read every acknowledged write");
        int next = 0;
        for (Map.Entry<String, String> write : acknowledged.entrySet()) {
            String through = all[next++ % all.length];
            run.await(
                    write.getKey() + " to be readable through " + through,
                    () -> write.getValue().equals(run.get(through, write.getKey())));
        }
        run.evidence("all " + acknowledged.size() + " acknowledged writes are readable");
    }

    static void quorumLoss(ScenarioOperations run) throws InterruptedException {
        int all = run.nodes().size();
        int needed = run.config().w();
        String survivor = run.nodes().getFirst();
        String[] victims = run.nodes().subList(Math.max(1, needed - 1), all).toArray(String[]::new);
        run.check(needed > 1, "This scenario needs a cluster with W=2 or more.");

        run.step("Write while all nodes are up");
        Write before = run.write(survivor, run.key("before"), "before");
        run.check(before.acknowledged(), "The write was answered with " + before.status() + ".");
        run.evidence("the write was answered with " + before.status());

        run.step("Kill " + String.join(" and ", victims));
        run.kill(victims);
        run.evidence(needed - 1 + " of " + all + " nodes up; a write needs " + needed);

        run.step("Write while too few nodes are up");
        Supplier<Write> during = () -> run.write(survivor, run.key("during"), "during");
        refused(run, during.get());
        run.await(
                "a write to be refused before it is sent to any replica",
                () -> during.get().outcome().equals("rejected"));
        refused(run, during.get());

        run.step("Start one node and write again");
        run.start(victims[0]);
        long took =
                run.await(
                        "a write to succeed",
                        () -> run.write(survivor, run.key("after"), "after").acknowledged());
        run.evidence("writes succeed again " + took + " ms after " + victims[0] + " was up");
    }

    private static void refused(ScenarioOperations run, Write write) {
        run.check(
                write.status() == 503,
                "The write was answered with " + write.status() + " instead of 503.");
        boolean sent = !write.outcome().equals("rejected");
        String counts = sent ? write.counts() + " acknowledged" : "nothing was sent";
        run.evidence("503, " + counts + ", after " + DisplayFormat.micros(write.micros()));
    }

    static void grayFailure(ScenarioOperations run) throws InterruptedException {
        String other = run.nodes().get(0);
        String victim = run.nodes().get(1);
        ScenarioKeySet keys = ScenarioKeySet.of(run, victim);

        run.step("Measure writes while all nodes are up");
        medianOfWrites(run, other, "warm-up");
        long usual = medianOfWrites(run, other, "usual");

        run.step("Pause " + victim + " (SIGSTOP)");
        run.node(victim).act(Action.PAUSE);
        medianOfWrites(run, other, "first");
        long took =
                run.await(
                        other + " to suspect " + victim, () -> run.report(other).suspects(victim));
        run.evidence(other + " suspects " + victim + " after " + took + " ms");

        run.step("Measure writes while " + victim + " is paused");
        long gray = medianOfWrites(run, other, "gray");
        // An increase of up to 20 ms is allowed, because the operating system's scheduler can cause
        // it.
        long bound = Math.max(2 * usual, usual + 20_000);
        run.check(
                gray <= bound,
                "The median is "
                        + DisplayFormat.micros(gray)
                        + ", but must be at most "
                        + DisplayFormat.micros(bound)
                        + ".");
        keys.put(other, "soup");

        run.step("Resume " + victim + " and wait until it has caught up");
        run.node(victim).act(Action.RESUME);
        long caught =
                run.await(
                        victim + " to hold every version",
                        () -> keys.missingOn(victim, other) == 0);
        run.evidence(victim + " holds all " + KEYS + " keys after " + caught + " ms");
        run.await(
                other + " to stop suspecting " + victim, () -> !run.report(other).suspects(victim));
        run.evidence(other + " no longer suspects " + victim);
    }

    /** Writes sixty keys one after the other; returns the median latency in microseconds. */
    private static long medianOfWrites(ScenarioOperations run, String through, String name) {
        long[] micros = new long[60];
        for (int i = 0; i < micros.length; i++) {
            Write write = run.write(through, run.key(name + i), name);
            run.check(write.acknowledged(), "A write was answered with " + write.status() + ".");
            micros[i] = write.micros();
        }
        Arrays.sort(micros);
        long median = micros[micros.length / 2];
        String longest = DisplayFormat.micros(micros[micros.length - 1]);
        run.evidence(
                "writes take "
                        + DisplayFormat.micros(median)
                        + " (median), "
                        + longest
                        + " (longest)");
        return median;
    }
}
