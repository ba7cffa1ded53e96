package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Hands out the turns of a key to the nodes, in the order in which they have asked. The first owner
 * of the key that is up does this. A turn is only advice: if two nodes go ahead at once, Paxos
 * decides between them. So nothing is stored on disk, and a lost or late message costs only time.
 */
final class TurnKeeper {

    /** The longest time for which a silent node keeps its place. */
    static final int MAX_KEEP_MILLIS = 5_000;

    /** Beyond this number of keys, the keeper forgets the key that was asked for least recently. */
    static final int MAX_KEYS = 4_096;

    private record Place(long ticket, long untilMillis) {}

    /** For each key, the places of the nodes in their order. The first node has the turn. */
    private final Map<Key, Map<NodeId, Place>> lines = new LinkedHashMap<>();

    private final LongSupplier monotonicMillis;
    private final BiConsumer<NodeId, Request> send;

    TurnKeeper(LongSupplier monotonicMillis, BiConsumer<NodeId, Request> send) {
        this.monotonicMillis = monotonicMillis;
        this.send = send;
    }

    /** Adds or renews the place of a node, and returns whether the node has the turn. */
    boolean ask(NodeId from, Request.AskTurn ask) {
        Map<NodeId, Place> line = lineOf(ask.key());
        Place earlier = line.get(from);
        if (earlier != null && earlier.ticket != ask.ticket()) {
            leave(ask.key(), line, from); // The end of its last turn is lost or late.
        }
        long now = monotonicMillis.getAsLong();
        line.put(
                from,
                new Place(ask.ticket(), now + Math.clamp(ask.keepMillis(), 0, MAX_KEEP_MILLIS)));
        line.values().removeIf(place -> place.untilMillis < now);
        return first(line).getKey().equals(from);
    }

    /** Returns how many nodes get the turn before a node that has just asked for it. */
    int nodesAhead(Key key, NodeId node) {
        return List.copyOf(lineOf(key).keySet()).indexOf(node);
    }

    /** Removes a place. The ticket keeps a late message from ending the node's next turn. */
    void end(NodeId from, Request.EndTurn end) {
        Map<NodeId, Place> line = lines.getOrDefault(end.key(), Map.of());
        Place place = line.get(from);
        if (place != null && place.ticket == end.ticket()) {
            leave(end.key(), line, from);
            if (line.isEmpty()) {
                lines.remove(end.key());
            }
        }
    }

    private void leave(Key key, Map<NodeId, Place> line, NodeId node) {
        boolean hadTurn = first(line).getKey().equals(node);
        line.remove(node);
        if (hadTurn && !line.isEmpty()) {
            Map.Entry<NodeId, Place> next = first(line);
            send.accept(next.getKey(), new Request.GrantTurn(key, next.getValue().ticket));
        }
    }

    private Map<NodeId, Place> lineOf(Key key) {
        Map<NodeId, Place> known = lines.remove(key);
        if (lines.size() == MAX_KEYS) {
            lines.remove(first(lines).getKey());
        }
        Map<NodeId, Place> line = known == null ? new LinkedHashMap<>() : known;
        lines.put(key, line);
        return line;
    }

    private static <K, V> Map.Entry<K, V> first(Map<K, V> map) {
        return map.entrySet().iterator().next();
    }
}
