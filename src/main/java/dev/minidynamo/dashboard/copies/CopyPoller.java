package dev.minidynamo.dashboard.copies;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.Server;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport.Status;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Asks each node for its own copies and hints of the table's keys. All pages share the answers, so
 * the number of requests does not depend on the number of pages.
 */
public final class CopyPoller {

    /**
     * The number of keys that pages may choose. A query to a node can name only a limited number of
     * keys. It must also have room for the key of each row of the table, and for one candidate per
     * row that may replace this key.
     */
    static final int MAX_CHOSEN =
            LocalCopiesReport.Query.MAX_KEYS - 2 * RecentKeyRowSelector.MAX_ROWS;

    /**
     * How long a key stays chosen. An open page renews its choice every second or, if it polls,
     * every three seconds.
     */
    private static final long CHOSEN_MILLIS = 10_000;

    private final NodeClient http;
    private final RecentKeyRowSelector rowSelector = new RecentKeyRowSelector();
    private final Map<NodeId, LatestNodeCopiesReport> nodes = new HashMap<>();
    private final Map<Key, Long> chosenUntil = new HashMap<>();

    public CopyPoller(NodeClient http) {
        this.http = http;
    }

    /** Includes a key in the requests of the next seconds, unless too many keys are chosen. */
    public synchronized void choose(Key key) {
        if (chosenUntil.size() < MAX_CHOSEN || chosenUntil.containsKey(key)) {
            chosenUntil.put(key, System.currentTimeMillis() + CHOSEN_MILLIS);
        }
    }

    /** Asks one node, and waits for its answer. */
    public void poll(NodeId node, String address, Duration timeout) {
        long now = System.currentTimeMillis();
        NodeResult<LocalCopiesReport> result =
                http.at(new Server(node.value(), address), timeout).copies(query());
        update(
                node,
                now,
                result.orNull(),
                result.isRefusedWith(401) ? Status.UNAUTHORIZED : Status.SILENT);
    }

    /** Drops what a node has reported. */
    public synchronized void forget(NodeId node) {
        nodes.remove(node);
    }

    synchronized LocalCopiesReport.Query query() {
        List<byte @Nullable []> keys = new ArrayList<>();
        Stream.of(rowSelector.keys(), rowSelector.candidates(), chosenUntil.keySet())
                .flatMap(Collection::stream)
                .distinct()
                .forEach(key -> keys.add(key.bytes()));
        return new LocalCopiesReport.Query(keys);
    }

    synchronized void update(
            NodeId node, long requestedMillis, @Nullable LocalCopiesReport report, Status failure) {
        LatestNodeCopiesReport before = nodes.getOrDefault(node, LatestNodeCopiesReport.NONE);
        if (report == null) {
            nodes.put(node, before.after(failure));
        } else if (!before.isCurrent() || requestedMillis >= before.atMillis()) {
            nodes.put(node, before.after(report, requestedMillis));
        }
    }

    /**
     * Updates the table's rows from the last answers of the {@code shown} nodes, and forgets all
     * other nodes. A key gets a row only when all nodes that are {@code up} have reported it.
     */
    public synchronized ClusterCopies assemble(
            List<NodeId> shown, Predicate<NodeId> up, Ring ring, long nowMillis) {
        nodes.keySet().retainAll(shown);
        chosenUntil.values().removeIf(until -> until < nowMillis);
        Map<NodeId, LatestNodeCopiesReport> reports = new LinkedHashMap<>();
        shown.forEach(
                node -> reports.put(node, nodes.getOrDefault(node, LatestNodeCopiesReport.NONE)));
        ClusterCopies unselected = new ClusterCopies(reports, List.of());
        List<LatestNodeCopiesReport> awaited =
                shown.stream()
                        .filter(up)
                        .map(unselected::of)
                        .filter(node -> node.isRecent(nowMillis))
                        .toList();
        rowSelector.update(
                observe(unselected, ring, nowMillis),
                key -> awaited.stream().allMatch(node -> node.knows(key)));
        return new ClusterCopies(
                reports,
                rowSelector.keys().stream().map(key -> unselected.compare(key, ring)).toList());
    }

    private RecentKeyRowSelector.Observation observe(
            ClusterCopies unselected, Ring ring, long nowMillis) {
        Map<Key, Long> changed = new LinkedHashMap<>();
        for (LatestNodeCopiesReport node : unselected.nodes().values()) {
            node.keys()
                    .forEach((key, state) ->
                            changed.merge(key, node.changedMillis(state), Math::max));
        }
        for (Key key : List.copyOf(changed.keySet())) {
            KeyCopyComparison copies = unselected.compare(key, ring);
            if (TrafficKeys.contains(key) && copies.isGone()) {
                changed.remove(key);
                // The traffic generator deletes its keys when it stops. Rows with these
                // deletes would look like the effect of a fault.
                rowSelector.remove(key);
            } else if (copies.isNowhere()) {
                changed.remove(key);
            }
        }
        return new RecentKeyRowSelector.Observation(
                nowMillis, changed, Set.copyOf(chosenUntil.keySet()));
    }
}
