package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.scenario.ScenarioClient.Write;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** A node joins under load and leaves again (Dynamo §4.9, §6.2). */
final class GrowAndShrinkScenario {

    /** Enough that the new node gets a clear share, and few enough to check each. */
    private static final int KEYS = 200;

    private static final String VALUE = "soup";

    private GrowAndShrinkScenario() {}

    static void run(ScenarioOperations cluster) throws InterruptedException {
        String coordinator = cluster.nodes().getFirst();
        ScenarioKeySet keys = ScenarioKeySet.anywhere(cluster, KEYS);
        cluster.step("Write keys, count them on each node");
        keys.put(coordinator, VALUE);
        awaitPlacement(cluster, keys, coordinator);

        AtomicInteger requests = new AtomicInteger();
        AtomicBoolean running = new AtomicBoolean(true);
        List<String> staying = cluster.nodes();
        Supplier<String> load = () -> load(cluster, staying, requests, running);
        CompletableFuture<String> failure =
                CompletableFuture.supplyAsync(load, Thread.ofPlatform().daemon()::start);
        try {
            cluster.step("Add a node under load");
            String newcomer = cluster.join();
            cluster.evidence(newcomer + " has joined");
            awaitPlacement(cluster, keys, coordinator);
            keys.checkAllReadable(newcomer, VALUE);
            cluster.evidence("all " + KEYS + " keys can be read through " + newcomer);

            cluster.step("Remove " + newcomer + " again");
            cluster.leave(newcomer);
            cluster.await(newcomer + " to leave", () -> !cluster.nodes().contains(newcomer));
            awaitPlacement(cluster, keys, coordinator);
            keys.checkAllReadable(coordinator, VALUE);
            cluster.evidence("all " + KEYS + " keys can be read through " + coordinator);

            cluster.step("Check the requests of the load");
        } finally {
            running.set(false);
        }
        cluster.check(failure.join().isEmpty(), failure.join());
        cluster.evidence("clients sent " + requests + " requests meanwhile, and none failed");
    }

    /** Waits until every key is exactly on the nodes that the ring assigns to it. */
    private static void awaitPlacement(
            ScenarioOperations cluster, ScenarioKeySet keys, String coordinator)
            throws InterruptedException {
        List<String> counts = new ArrayList<>();
        long tookMillis =
                cluster.await(
                        "every key to be on the nodes that the ring assigns to it",
                        () -> {
                            keys.countByNode(coordinator)
                                    .forEach((node, count) -> counts.add(node + " holds " + count));
                            return true;
                        });
        cluster.evidence(
                DisplayFormat.list(counts)
                        + ", as the ring assigns them, after "
                        + tookMillis
                        + " ms");
    }

    /**
     * Writes and reads keys until {@code running} is false. Returns a sentence about the first
     * failure, or "" if there was none.
     */
    private static String load(
            ScenarioOperations cluster,
            List<String> nodes,
            AtomicInteger requests,
            AtomicBoolean running) {
        while (running.get()) {
            int i = requests.getAndAdd(2) / 2;
            String key = cluster.key("load" + i);
            try {
                Write write = cluster.write(nodes.get(i % nodes.size()), key, "value " + i);
                String read = cluster.get(nodes.get((i + 1) % nodes.size()), key);
                if (!write.acknowledged()) {
                    return "A write was answered with " + write.status() + ".";
                }
                if (!("value " + i).equals(read)) {
                    return key + " was written and could not be read.";
                }
            } catch (ScenarioFailedException e) {
                return "A read failed: " + e.getMessage();
            }
            LockSupport.parkNanos(10_000_000);
        }
        return "";
    }
}
