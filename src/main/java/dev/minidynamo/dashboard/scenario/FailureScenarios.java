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

    static void handoff(ScenarioOperations cluster) throws InterruptedException {
        boolean fallback = cluster.nodes().size() > cluster.config().n() || addFallback(cluster);
        awaitKeys(cluster);
        String writer = cluster.nodes().get(0);
        String victim = cluster.nodes().get(1);
        ScenarioKeySet keys = ScenarioKeySet.of(cluster, victim);

        cluster.step("Pause anti-entropy, kill " + victim);
        cluster.setAntiEntropyEnabled(false);
        cluster.kill(victim);

        cluster.step("Continue to write");
        keys.put(writer, "soup");

        cluster.step("Check that a hint is stored for each write");
        cluster.await("a hint for each key", () -> cluster.hintsFor(victim) >= KEYS);
        String keeper = cluster.keeperOfHints(victim);
        cluster.evidence(
                cluster.hintsFor(victim) + " hints for " + victim + " are stored on " + keeper);
        cluster.evidence(
                fallback
                        ? keeper + " is next on the ring and stands in for " + victim
                        : "no other node can stand in for "
                                + victim
                                + ", so the coordinator keeps the hints");

        cluster.step("Kill and restart " + keeper + ", which stores the hints");
        cluster.kill(keeper);
        cluster.start(keeper);
        cluster.await("the hints on disk", () -> cluster.hintsFor(victim) >= KEYS);
        cluster.evidence(cluster.hintsFor(victim) + " hints for " + victim + " were on its disk");

        cluster.step("Start " + victim + " and wait for the hints");
        cluster.cutOff(victim); // so that anti-entropy cannot run before start() disables it
        cluster.start(victim);
        cluster.clearLinkFaults();
        long tookMillis =
                cluster.await("all hints to be delivered", () -> cluster.hintsFor(victim) == 0);
        cluster.evidence("all hints were delivered after " + tookMillis + " ms");

        cluster.step("Check the data of " + victim);
        cluster.await(victim + " to hold every version", () -> keys.missingOn(victim, writer) == 0);
        cluster.evidence(victim + " has the acknowledged version of all " + KEYS + " keys");
        long pulled = cluster.report(victim).antiEntropy().totalPulled();
        cluster.check(
                pulled == 0,
                "Anti-entropy brought it " + pulled + " keys, so the hints were not enough.");
        cluster.evidence("anti-entropy brought it none of them");
    }

    /**
     * Waits until every node has received the keys that it owns. A node that lacks keys would fetch
     * them after its next start, together with the writes that it misses in the scenario.
     */
    private static void awaitKeys(ScenarioOperations cluster) throws InterruptedException {
        cluster.await(
                "every node to have its keys",
                () ->
                        cluster.reports().values().stream()
                                .allMatch(node -> node.synchronised() && node.pending().isEmpty()));
    }

    /**
     * Adds a node to a cluster that has no fallbacks, because every node is a replica of every key.
     * Returns false if no node can be added.
     */
    private static boolean addFallback(ScenarioOperations cluster) throws InterruptedException {
        cluster.step("Add a node that can stand in for others");
        try {
            cluster.evidence(cluster.join() + " has joined and leaves at the end");
            return true;
        } catch (ScenarioFailedException e) {
            cluster.evidence(String.valueOf(e.getMessage()));
            return false;
        }
    }

    static void tombstone(ScenarioOperations cluster) throws InterruptedException {
        String other = cluster.nodes().get(0);
        String victim = cluster.nodes().get(1);
        ScenarioKeySet keys = ScenarioKeySet.of(cluster, victim);

        cluster.step("Write keys and wait until " + victim + " has them");
        keys.put(other, "to be deleted");
        cluster.await(victim + " to hold them", () -> keys.missingOn(victim, other) == 0);
        cluster.evidence(victim + " holds all " + KEYS + " values");

        cluster.step("Kill " + victim + " and delete the keys");
        cluster.kill(victim);
        keys.delete(other);

        cluster.step("Start " + victim + " with its old values and read at once");
        cluster.start(victim);
        keys.checkAllDeleted();

        cluster.step("Wait for handoff and anti-entropy");
        cluster.setAntiEntropyEnabled(true);
        long tookMillis =
                cluster.await("every replica to hold the delete", () -> keys.onAllOwners(other));
        cluster.evidence("every replica holds the acknowledged delete after " + tookMillis + " ms");
        cluster.await("all hints to be delivered", () -> cluster.hintsFor(victim) == 0);
        long rounds = comparisons(cluster, victim);
        cluster.await(
                "another comparison by " + victim, () -> comparisons(cluster, victim) > rounds);
        cluster.evidence(victim + " compared its data with another replica once more");

        cluster.step("Read again through every node");
        keys.checkAllDeleted();
        cluster.check(keys.onAllOwners(other), "A replica no longer holds the delete.");
    }

    private static long comparisons(ScenarioOperations cluster, String node) {
        return cluster.report(node).antiEntropy().peers().stream()
                .mapToLong(peer -> peer.rounds())
                .sum();
    }

    static void coldKeys(ScenarioOperations cluster) throws InterruptedException {
        String other = cluster.nodes().get(0);
        String victim = cluster.nodes().get(1);
        ScenarioKeySet keys = makeMissWrites(cluster, victim, other);

        cluster.step("Let anti-entropy run");
        cluster.setAntiEntropyEnabled(true);
        long tookMillis =
                cluster.await(
                        "every key to be on " + victim, () -> keys.missingOn(victim, other) == 0);
        cluster.evidence("no key is missing after " + tookMillis + " ms");
        cluster.evidence(
                victim + " pulled " + cluster.report(victim).antiEntropy().totalPulled() + " keys");
        cluster.check(
                cluster.hintsFor(victim) == 0,
                "A hint was stored, so this does not prove that anti-entropy is enough.");
    }

    static void readRepair(ScenarioOperations cluster) throws InterruptedException {
        String other = cluster.nodes().get(0);
        String victim = cluster.nodes().get(1);
        ScenarioKeySet keys = makeMissWrites(cluster, victim, other);

        cluster.step("Read every key through " + other + " until " + victim + " is repaired");
        long tookMillis =
                cluster.await(
                        "the repairs",
                        () -> {
                            keys.checkAllReadable(other, MISSED);
                            return keys.missingOn(victim, other) == 0;
                        });
        cluster.evidence("no key is missing " + tookMillis + " ms after the first read");
    }

    /**
     * Makes a node miss writes for which there are no hints. It is cut off rather than killed,
     * because a node that starts can catch up even while anti-entropy is paused.
     */
    private static ScenarioKeySet makeMissWrites(
            ScenarioOperations cluster, String victim, String other) throws InterruptedException {
        awaitKeys(cluster);
        ScenarioKeySet keys = ScenarioKeySet.of(cluster, victim);

        cluster.step("Pause anti-entropy and handoff, cut off " + victim + " and write");
        cluster.setAntiEntropyEnabled(false);
        cluster.setHintDeliveryEnabled(false);
        cluster.cutOff(victim);
        keys.put(other, MISSED);

        cluster.step("Drop the hints");
        cluster.await("a hint for each key", () -> cluster.hintsFor(victim) >= KEYS);
        long dropped = cluster.hintsFor(victim);
        cluster.dropHints(victim);
        cluster.await("the hints to be gone", () -> cluster.hintsFor(victim) == 0);
        cluster.evidence(
                dropped + " hints were dropped. No node knows which writes " + victim + " missed");

        cluster.step("Connect " + victim + " again");
        cluster.clearLinkFaults();
        cluster.await(
                "all keys to be missing on " + victim, () -> keys.missingOn(victim, other) == KEYS);
        cluster.evidence("all " + KEYS + " keys are missing on it");
        return keys;
    }

    static void durability(ScenarioOperations cluster) throws InterruptedException {
        String[] all = cluster.nodes().toArray(String[]::new);
        Map<String, String> acknowledged = new ConcurrentHashMap<>();
        AtomicBoolean writing = new AtomicBoolean(true);
        AtomicInteger tried = new AtomicInteger();

        cluster.step("Kill all nodes while clients write through them");
        ExecutorService writers = Executors.newCachedThreadPool();
        for (int i = 0; i < 2 * all.length; i++) {
            String coordinator = all[i % all.length];
            writers.execute(() -> {
                Write write;
                do {
                    String key = cluster.key(tried.incrementAndGet());
                    String value = "written through " + coordinator;
                    write = cluster.write(coordinator, key, value);
                    if (write.acknowledged()) {
                        acknowledged.put(key, value);
                    }
                } while (writing.get() && write.status() != 0);
            });
        }
        try {
            cluster.await("200 acknowledged writes", () -> acknowledged.size() >= 200);
            cluster.kill(all);
        } finally {
            writing.set(false);
            writers.close();
        }
        cluster.evidence(acknowledged.size() + " of " + tried + " writes were acknowledged before");

        cluster.step("Start all nodes");
        cluster.start(all);

        cluster.step("Read every acknowledged write");
        int next = 0;
        for (Map.Entry<String, String> write : acknowledged.entrySet()) {
            String coordinator = all[next++ % all.length];
            cluster.await(
                    write.getKey() + " to be readable through " + coordinator,
                    () -> write.getValue().equals(cluster.get(coordinator, write.getKey())));
        }
        cluster.evidence("all " + acknowledged.size() + " acknowledged writes are readable");
    }

    static void quorumLoss(ScenarioOperations cluster) throws InterruptedException {
        int all = cluster.nodes().size();
        int needed = cluster.config().w();
        String survivor = cluster.nodes().getFirst();
        String[] victims =
                cluster.nodes().subList(Math.max(1, needed - 1), all).toArray(String[]::new);
        cluster.check(needed > 1, "This scenario needs a cluster with W=2 or more.");

        cluster.step("Write while all nodes are up");
        Write before = cluster.write(survivor, cluster.key("before"), "before");
        cluster.check(
                before.acknowledged(), "The write was answered with " + before.status() + ".");
        cluster.evidence("the write was answered with " + before.status());

        cluster.step("Kill " + String.join(" and ", victims));
        cluster.kill(victims);
        cluster.evidence(needed - 1 + " of " + all + " nodes up; a write needs " + needed);

        cluster.step("Write while too few nodes are up");
        Supplier<Write> during = () -> cluster.write(survivor, cluster.key("during"), "during");
        checkRefused(cluster, during.get());
        cluster.await(
                "a write to be refused before it is sent to any replica",
                () -> during.get().rejected());
        checkRefused(cluster, during.get());

        cluster.step("Start one node and write again");
        cluster.start(victims[0]);
        long tookMillis =
                cluster.await(
                        "a write to succeed",
                        () ->
                                cluster.write(survivor, cluster.key("after"), "after")
                                        .acknowledged());
        cluster.evidence(
                "writes succeed again " + tookMillis + " ms after " + victims[0] + " was up");
    }

    private static void checkRefused(ScenarioOperations cluster, Write write) {
        cluster.check(
                write.status() == 503,
                "The write was answered with " + write.status() + " instead of 503.");
        boolean sent = !write.rejected();
        String counts = sent ? write.counts() + " acknowledged" : "nothing was sent";
        cluster.evidence("503, " + counts + ", after " + DisplayFormat.micros(write.micros()));
    }

    static void grayFailure(ScenarioOperations cluster) throws InterruptedException {
        String other = cluster.nodes().get(0);
        String victim = cluster.nodes().get(1);
        ScenarioKeySet keys = ScenarioKeySet.of(cluster, victim);

        cluster.step("Measure writes while all nodes are up");
        medianOfWrites(cluster, other, "warm-up");
        long usualMicros = medianOfWrites(cluster, other, "usual");

        cluster.step("Pause " + victim + " (SIGSTOP)");
        cluster.node(victim).act(Action.PAUSE);
        medianOfWrites(cluster, other, "first");
        long tookMillis =
                cluster.await(
                        other + " to suspect " + victim,
                        () -> cluster.report(other).suspects(victim));
        cluster.evidence(other + " suspects " + victim + " after " + tookMillis + " ms");

        cluster.step("Measure writes while " + victim + " is paused");
        long pausedMicros = medianOfWrites(cluster, other, "gray");
        // An increase of up to 20 ms is allowed, because the operating system's scheduler can cause
        // it.
        long maxMicros = Math.max(2 * usualMicros, usualMicros + 20_000);
        cluster.check(
                pausedMicros <= maxMicros,
                "The median is "
                        + DisplayFormat.micros(pausedMicros)
                        + ", but must be at most "
                        + DisplayFormat.micros(maxMicros)
                        + ".");
        keys.put(other, "soup");

        cluster.step("Resume " + victim + " and wait until it has caught up");
        cluster.node(victim).act(Action.RESUME);
        long caughtUpMillis =
                cluster.await(
                        victim + " to hold every version",
                        () -> keys.missingOn(victim, other) == 0);
        cluster.evidence(victim + " holds all " + KEYS + " keys after " + caughtUpMillis + " ms");
        cluster.await(
                other + " to stop suspecting " + victim,
                () -> !cluster.report(other).suspects(victim));
        cluster.evidence(other + " no longer suspects " + victim);
    }

    /** Writes sixty keys one after the other; returns the median latency in microseconds. */
    private static long medianOfWrites(
            ScenarioOperations cluster, String coordinator, String name) {
        long[] micros = new long[60];
        for (int i = 0; i < micros.length; i++) {
            Write write = cluster.write(coordinator, cluster.key(name + i), name);
            cluster.check(
                    write.acknowledged(), "A write was answered with " + write.status() + ".");
            micros[i] = write.micros();
        }
        Arrays.sort(micros);
        long median = micros[micros.length / 2];
        String longest = DisplayFormat.micros(micros[micros.length - 1]);
        cluster.evidence(
                "writes take "
                        + DisplayFormat.micros(median)
                        + " (median), "
                        + longest
                        + " (longest)");
        return median;
    }
}
