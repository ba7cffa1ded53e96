package dev.minidynamo.simulation.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A simulated cluster as its clients see it while a test lets nodes and links fail. N is 3, and R
 * and W are 2; the first three nodes of {@link #nodes} own the key, the others stand in for them.
 */
public abstract class FailingCluster {

    public static final String REFUSED = "refused";
    public static final String UNCERTAIN = "uncertain";

    public final Key key = SimClusterSpec.key(0);
    public SimScript cluster;
    public List<Integer> nodes;

    /** Starts this many nodes and waits until they know each other. */
    public void start(int size) {
        cluster = new SimScript(size, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        nodes = cluster.order(0);
    }

    /** Writes through one node; returns the value if that succeeds. */
    public String write(int place, String value, QuorumMode mode) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        WriteOutcome[] outcome = cluster.beginPut(nodes.get(place), key, 2, mode, bytes);
        assertThat(cluster.runUntil(() -> outcome[0] != null, 3_000)).isTrue();
        return switch (outcome[0]) {
            case WriteOutcome.Written _ -> value;
            case WriteOutcome.Rejected _ -> REFUSED;
            case WriteOutcome.DiskFull _ -> "disk full";
            default -> UNCERTAIN;
        };
    }

    /** Reads through one node; returns the value, "nothing" or {@link #REFUSED}. */
    public String read(int place, int r, QuorumMode mode) {
        return switch (cluster.get(nodes.get(place), key, r, mode)) {
            case ReadOutcome.Value value ->
                    new String(value.cell().value(), StandardCharsets.UTF_8);
            case ReadOutcome.Unavailable _ -> REFUSED;
            default -> "nothing";
        };
    }

    public String read(int place, QuorumMode mode) {
        return read(place, 2, mode);
    }

    /** Whether the node's own copy is this value. */
    public boolean holds(int place, String value) {
        SimNode node = cluster.node(nodes.get(place));
        return node.node() != null
                && node.node().store().read(key) instanceof Reply.Found(Cell.Live live)
                && value.equals(new String(live.value(), StandardCharsets.UTF_8));
    }

    /** Waits until the node's own copy is this value; returns whether that happens in time. */
    public boolean comesToHold(int place, String value) {
        return cluster.runUntil(() -> holds(place, value), 20_000);
    }
}
