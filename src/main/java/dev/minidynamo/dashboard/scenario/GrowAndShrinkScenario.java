package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.dashboard.scenario.ScenarioKeySet.Word;
import dev.minidynamo.store.model.NodeId;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A node joins under load and leaves again (Dynamo §4.9, §6.2). */
final class GrowAndShrinkScenario implements Scenario.Script {

    /**
     * The number of keys. They are enough that the new node gets a visible share, and few enough to
     * check each of them.
     */
    private static final int KEYS = 200;

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final ScenarioKeySet keys;
    private final List<String> staying;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile boolean loading = true;
    private CompletableFuture<String> failure = CompletableFuture.completedFuture("");
    private Map<NodeId, Integer> counts = Map.of();
    private String newcomer = "";
    private int movedKeys;

    GrowAndShrinkScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.keys = new ScenarioKeySet(operations);
        this.staying = cluster.nodes();
    }

    @Override
    public List<ScenarioStep> steps() {
        return List.of(
                keys.firstStep(chooseKeys(), staying.getFirst(), ScenarioKeySet.COPIES_APPEAR),
                new ScenarioStep(
                        "Add a node while a client reads and writes",
                        "A new node appears. Each key that it takes over leaves one other node,"
                                + " which is then “not an owner”.",
                        this::grow),
                new ScenarioStep(
                        "Remove the new node again",
                        "The node disappears, and the former owners get its keys back.",
                        this::shrink),
                new ScenarioStep(
                        "Stop the client, and check its requests",
                        "No request has failed while the keys moved.",
                        this::checkLoad));
    }

    /**
     * Chooses the keys so that the new node will own the first one, which is the only key that the
     * big screen shows.
     */
    private List<Integer> chooseKeys() {
        int first =
                cluster.nextNode()
                        .flatMap(node ->
                                keys.ownedBy(1, cluster.ringWith(node), List.of(new NodeId(node))))
                        .map(List::getFirst)
                        .orElse(0);
        return IntStream.range(first, first + KEYS).boxed().toList();
    }

    private void grow() throws InterruptedException {
        failure = CompletableFuture.supplyAsync(this::load, Thread.ofPlatform().daemon()::start);
        newcomer = cluster.join();
        operations.evidence(newcomer + " has joined");
        awaitPlacement(newcomer);
        movedKeys = counts.getOrDefault(new NodeId(newcomer), 0);
    }

    private void shrink() throws InterruptedException {
        cluster.leave(newcomer);
        cluster.await(newcomer + " to leave", () -> !cluster.nodes().contains(newcomer));
        awaitPlacement(staying.getFirst());
    }

    /** Waits until every key is exactly on the nodes that the ring assigns to it, and reads it. */
    private void awaitPlacement(String reader) throws InterruptedException {
        cluster.await(
                "every key to be on the nodes that the ring assigns to it",
                () -> {
                    counts = keys.countByNode(staying.getFirst());
                    return true;
                });
        keys.checkAllReadable(reader, Word.FIRST);
        keys.showRequests("Get " + KEYS + " keys through " + reader, "all found");
        operations.evidence("all " + KEYS + " keys can be read through " + reader);
        List<String> shares =
                counts.entrySet().stream()
                        .map(node -> node.getKey() + " has " + node.getValue())
                        .toList();
        operations.evidence("of the " + KEYS + " keys, " + DisplayFormat.list(shares));
    }

    private void checkLoad() {
        stop();
        operations.check(failure.join().isEmpty(), failure.join());
        keys.showRequests(
                DisplayFormat.count(requests.get(), "request") + " during the changes",
                "all succeeded");
        operations.evidence(
                "the client sent "
                        + DisplayFormat.count(requests.get(), "request")
                        + ", and none failed");
    }

    /**
     * Writes and reads keys until it is stopped. Returns a sentence about the first failure, or ""
     * if there was none.
     */
    private String load() {
        while (loading) {
            int i = requests.getAndAdd(2) / 2;
            String key = operations.key("order-" + i);
            String value = ScenarioKeySet.word(i, Word.FIRST);
            try {
                ExplainedRequest write = cluster.write(staying.get(i % staying.size()), key, value);
                String read = cluster.get(staying.get((i + 1) % staying.size()), key);
                if (!write.succeeded()) {
                    return ScenarioExchange.describe("write", key, write);
                }
                if (!value.equals(read)) {
                    return key + " was written and could not be read.";
                }
            } catch (ScenarioFailedException e) {
                return String.valueOf(e.getMessage());
            }
            LockSupport.parkNanos(10_000_000);
        }
        return "";
    }

    @Override
    public void stop() {
        loading = false;
    }

    @Override
    public String result() {
        return "%s took over a copy of %d of the %d keys, and gave them back. No key was lost, and none of the %s in this time failed."
                .formatted(
                        newcomer, movedKeys, KEYS, DisplayFormat.count(requests.get(), "request"));
    }
}
