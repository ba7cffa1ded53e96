package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.simulator.SimNode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the nodes of a {@link NotedCluster} really held at each time, and what clients did. It is
 * read from the stores after each task of the simulator, and uses no notes.
 *
 * <p>A fact has a name, such as "n1 copy lunch", "n1 hint lunch n2", "n1 process", "n1 thinks n2"
 * or "n1 link n2", and a text as its value. An empty text stands for nothing.
 */
final class ClusterTruth {

    /**
     * A client's request. Its result is null until it is answered, and "failed" after a failure.
     */
    static final class ClientRequest {
        long micros;
        String node;
        String verb;
        String key;
        String value = "";
        String result;
    }

    final List<ClientRequest> requests = new ArrayList<>();
    private final NotedCluster nodes;
    private final List<Key> keys;
    private final Map<String, TreeMap<Long, String>> facts = new HashMap<>();
    private final Map<SimNode, List<Object>> lastSeen = new HashMap<>();

    ClusterTruth(NotedCluster nodes, List<String> keys) {
        this.nodes = nodes;
        this.keys = keys.stream().map(Key::utf8).toList();
        nodes.afterEachTask(() -> nodes.cluster.nodes.forEach(this::look));
    }

    private void look(SimNode one) {
        Node node = one.opened();
        String process = node == null ? "down" : one.process().paused() ? "paused" : "up";
        List<Object> seen = new ArrayList<>(List.of(process, Map.copyOf(nodes.faults(one.id))));
        if (node != null) {
            nodes.cluster.nodes.forEach(peer -> seen.add(node.failureDetector().liveness(peer.id)));
            for (Key key : keys) {
                seen.add(node.store().cells().read(key));
                node.hints().logs().values().forEach(log -> seen.add(log.read(key)));
            }
        }
        if (!seen.equals(lastSeen.put(one, seen))) {
            set(one.id + " process", process);
            nodes.cluster.nodes.forEach(peer -> lookAtPeer(one, peer.id));
            if (node != null) {
                keys.forEach(
                        key -> set(one.id + " copy " + key, text(node.store().cells().read(key))));
            }
        }
    }

    private void lookAtPeer(SimNode one, NodeId peer) {
        Note.Fault fault = nodes.faults(one.id).get(peer);
        set(
                one.id + " link " + peer,
                fault == null
                        ? ""
                        : fault.cut() ? "cut" : "slow by " + fault.delayMillis() + " ms");
        Node node = one.opened();
        if (node != null) {
            set(
                    one.id + " thinks " + peer,
                    node.failureDetector().liveness(peer).name().toLowerCase(Locale.ROOT));
            IndexedCellLog hints = node.hints().logs().get(peer);
            keys.forEach(key ->
                    set(
                            one.id + " hint " + key + " " + peer,
                            text(hints == null ? null : hints.read(key))));
        }
    }

    private void set(String fact, String value) {
        facts.computeIfAbsent(fact, _ -> new TreeMap<>()).put(nodes.nowMicros(), value);
    }

    private static String text(Cell cell) {
        return cell == null ? "" : cell.hasValue() ? text(Siblings.of(cell).values()) : "deleted";
    }

    static String text(List<Cell.Live> values) {
        return values.stream()
                .map(value -> new String(value.value(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(" + "));
    }

    /** Returns all values that a fact had between two times. */
    List<String> values(String fact, long fromMicros, long toMicros) {
        TreeMap<Long, String> timeline = facts.getOrDefault(fact, new TreeMap<>());
        Map.Entry<Long, String> before = timeline.lowerEntry(fromMicros);
        List<String> values = new ArrayList<>(List.of(before == null ? "" : before.getValue()));
        values.addAll(timeline.subMap(fromMicros, true, toMicros, true).values());
        return values;
    }
}
