package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.NodeStart;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.dashboard.scenario.ScenarioDisplay.Focus;
import dev.minidynamo.dashboard.scenario.ScenarioKeySet.Word;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * All nodes are killed while clients write, and no acknowledged write is lost. One node has a
 * snapshot, and therefore replays fewer records.
 */
final class DurabilityScenario implements Scenario.Script {

    /**
     * The number of keys that are written before the snapshot. They are most of the writes, so that
     * the snapshot visibly shortens the replay.
     */
    private static final int KEYS = 300;

    /**
     * The number of writes that are acknowledged before the kill. By then, all clients write at
     * full speed.
     */
    private static final int WRITES_BEFORE_KILL = 100;

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final ScenarioKeySet keys;
    private final String[] nodes;
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger tried = new AtomicInteger();

    private String startFromSnapshot = "";

    DurabilityScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.keys = new ScenarioKeySet(operations);
        this.nodes = cluster.nodes().toArray(String[]::new);
    }

    @Override
    public List<ScenarioStep> steps() {
        operations.focusOn(Focus.LOGS);
        return List.of(
                keys.firstStep(
                        KEYS,
                        nodes[0],
                        "Each owner appends every write to the write-ahead log on its disk, as one"
                                + " record. The log also has any earlier writes."),
                new ScenarioStep(
                        "Take a snapshot on " + nodes[0],
                        "The snapshot saves the result of the log so far. At its next start, "
                                + nodes[0]
                                + " needs only the records after it.",
                        this::takeSnapshot),
                new ScenarioStep(
                        "Kill all nodes while clients write more keys",
                        "The logs get more records, until every node is down and the data is only"
                                + " on the disks. A dead node shows the last count that it has"
                                + " reported.",
                        this::killUnderLoad),
                new ScenarioStep(
                        "Start all nodes",
                        "Each node replays its log to get its keys back. "
                                + nodes[0]
                                + " loads its snapshot, and skips the older records. Peers supply"
                                + " any write that a log lacks.",
                        this::start),
                new ScenarioStep(
                        "Read every acknowledged write",
                        "No acknowledged write is lost. A write that was cut off may be stored or"
                                + " not, because its client was promised nothing.",
                        this::readAll));
    }

    private void takeSnapshot() {
        cluster.takeSnapshot(nodes[0]);
        String error =
                Objects.requireNonNullElse(
                        cluster.report(nodes[0]).store().snapshot().lastError(), "");
        operations.check(error.isEmpty(), nodes[0] + " could not write a snapshot: " + error + ".");
        operations.evidence(nodes[0] + " has written a snapshot");
    }

    private void start() throws InterruptedException {
        operations.focusOn(Focus.STARTS);
        operations.start(nodes);
        Map<String, NodeStart> starts = cluster.starts();
        starts.forEach((node, start) -> operations.evidence(node + " " + start.phrase()));
        NodeStart start = starts.get(nodes[0]);
        if (start != null) {
            operations.check(start.fromSnapshot(), nodes[0] + " has not loaded its snapshot.");
            // The result does not claim that the snapshot has shortened the replay, because a
            // compaction after the snapshot can undo that.
            startFromSnapshot = " " + nodes[0] + " " + start.phrase() + ".";
        }
    }

    private void killUnderLoad() throws InterruptedException {
        AtomicBoolean writing = new AtomicBoolean(true);
        ExecutorService clients = Executors.newCachedThreadPool();
        for (int i = 0; i < 2 * nodes.length; i++) {
            String coordinator = nodes[i % nodes.length];
            clients.execute(() -> writeWhile(writing, coordinator));
        }
        try {
            cluster.await(
                    WRITES_BEFORE_KILL + " acknowledged writes",
                    () -> acknowledged.size() >= WRITES_BEFORE_KILL);
            operations.kill(nodes);
        } finally {
            writing.set(false);
            clients.close();
        }
        keys.showRequests("Put " + tried + " more keys", acknowledged.size() + " acknowledged");
        int cutOff = tried.get() - acknowledged.size();
        if (cutOff > 0) {
            keys.showFailedRequests("The other " + cutOff + " of them", "cut off by the kill");
        }
        operations.evidence(
                acknowledged.size() + " of " + tried + " writes were acknowledged before the kill");
    }

    private void writeWhile(AtomicBoolean writing, String coordinator) {
        ExplainedRequest write;
        do {
            int number = tried.incrementAndGet();
            String key = operations.key("order-" + number);
            String value = ScenarioKeySet.word(number, Word.FIRST);
            write = cluster.write(coordinator, key, value);
            if (write.succeeded()) {
                acknowledged.put(key, value);
            }
        } while (writing.get() && write.status() != 0);
    }

    private void readAll() throws InterruptedException {
        int read = 0;
        for (Map.Entry<String, String> write : acknowledged.entrySet()) {
            String coordinator = nodes[read % nodes.length];
            cluster.await(
                    write.getKey() + " to be readable through " + coordinator,
                    () -> write.getValue().equals(cluster.get(coordinator, write.getKey())));
            operations.progress(++read, acknowledgedWrites());
        }
        keys.checkAllReadable(nodes[0], Word.FIRST);
        keys.showRequests("Get " + acknowledgedWrites() + " keys", "all as written");
        operations.evidence(
                "all %d writes are readable: the first %d, and %d more"
                        .formatted(acknowledgedWrites(), KEYS, read));
    }

    private int acknowledgedWrites() {
        return KEYS + acknowledged.size();
    }

    @Override
    public String result() {
        return "All %d nodes were killed at once, in the middle of writing. After their restart, all %d acknowledged writes could be read."
                        .formatted(nodes.length, acknowledgedWrites())
                + startFromSnapshot;
    }
}
