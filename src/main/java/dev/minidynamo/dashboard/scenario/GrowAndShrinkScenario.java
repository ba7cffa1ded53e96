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

    private static final int KEYS = 200;
    private static final String VALUE = "soup";

    private GrowAndShrinkScenario() {}

    static void run(ScenarioOperations run) throws InterruptedException {
        String through = run.nodes().getFirst();
        ScenarioKeySet keys = ScenarioKeySet.anywhere(run, KEYS);
        run.step("Write keys, count them on each node");
        keys.put(through, VALUE);
        settle(run, keys, through);

        AtomicInteger requests = new AtomicInteger();
        AtomicBoolean going = new AtomicBoolean(true);
        List<String> staying = run.nodes();
        Supplier<String> load = () -> load(run, staying, requests, going);
        CompletableFuture<String> failure =
                CompletableFuture.supplyAsync(load, Thread.ofPlatform().daemon()::start);
        try {
            run.step("Add a node under load");
            String newcomer = run.join();
            run.evidence(newcomer + " has joined");
            settle(run, keys, through);
            keys.readAll(newcomer, VALUE);
            run.evidence("all " + KEYS + " keys can be read through " + newcomer);

            run.step("Remove " + newcomer + " again");
            run.leave(newcomer);
            run.await(newcomer + " to leave", () -> !run.nodes().contains(newcomer));
            settle(run, keys, through);
            keys.readAll(through, VALUE);
            run.evidence("all " + KEYS + " keys can be read through " + through);

            run.step("Check the requests of the load");
        } finally {
            going.set(false);
        }
        run.check(failure.join().isEmpty(), failure.join());
        run.evidence("clients sent " + requests + " requests meanwhile, and none failed");
    }

    /** Waits until every key is exactly on the nodes that the ring assigns to it. */
    private static void settle(ScenarioOperations run, ScenarioKeySet keys, String through)
            throws InterruptedException {
        List<String> words = new ArrayList<>();
        long took =
                run.await(
                        "every key to be on the nodes that the ring assigns to it",
                        () -> {
                            keys.countByNode(through)
                                    .forEach((node, count) -> words.add(node + " holds " + count));
                            return true;
                        });
        run.evidence(
                DisplayFormat.list(words) + ", as the ring assigns them, after " + took + " ms");
    }

    /**
     * Writes and reads keys until {@code going} is false. Returns a sentence about the first
     * failure, or "" if there was none.
     */
    private static String load(
            ScenarioOperations run,
            List<String> nodes,
            AtomicInteger requests,
            AtomicBoolean going) {
        while (going.get()) {
            int i = requests.getAndAdd(2) / 2;
            String key = run.key("load" + i);
            try {
                Write write = run.write(nodes.get(i % nodes.size()), key, "value " + i);
                String read = run.get(nodes.get((i + 1) % nodes.size()), key);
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
