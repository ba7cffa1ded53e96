package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.scenario.ScenarioClient.Write;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PreferenceList;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A group of keys that are written together, with their versions. */
final class ScenarioKeySet {

    /** Enough to show in the counts of the dashboard, and written in a moment. */
    static final int OF_ONE_NODE = 30;

    /** Ends the search on a ring in which hardly any key has the wanted owners. */
    private static final int MAX_CANDIDATES = 1000 * OF_ONE_NODE;

    private final ScenarioOperations cluster;
    private final List<String> all;
    private final Map<String, String> versions = new LinkedHashMap<>();

    private ScenarioKeySet(ScenarioOperations cluster, List<String> all) {
        this.cluster = cluster;
        this.all = all;
    }

    /** Chooses any keys, without writing them. */
    static ScenarioKeySet anywhere(ScenarioOperations cluster, int count) {
        return new ScenarioKeySet(
                cluster, IntStream.range(0, count).mapToObj(cluster::key).toList());
    }

    /** Chooses keys that a node owns and that have the same fallback, without writing them. */
    static ScenarioKeySet of(ScenarioOperations cluster, String owner) {
        Map<List<NodeId>, List<String>> byFallback = new HashMap<>();
        for (int i = 0; i < MAX_CANDIDATES; i++) {
            String key = cluster.key(i);
            PreferenceList preferenceList = preferenceList(cluster, key);
            if (preferenceList.isOwner(new NodeId(owner))) {
                List<NodeId> fallback = preferenceList.fallbacks().stream().limit(1).toList();
                List<String> keys = byFallback.computeIfAbsent(fallback, _ -> new ArrayList<>());
                keys.add(key);
                if (keys.size() == OF_ONE_NODE) {
                    return new ScenarioKeySet(cluster, keys);
                }
            }
        }
        throw new ScenarioFailedException(
                owner + " is a replica of too few keys for this scenario.");
    }

    /** Returns a key with this prefix whose replicas include the first two nodes. */
    static String ofTwoNodes(ScenarioOperations cluster, String prefix) {
        List<NodeId> two = cluster.ring().nodes().stream().limit(2).toList();
        return IntStream.range(0, MAX_CANDIDATES)
                .mapToObj(i -> prefix + cluster.key("cart" + i))
                .filter(key -> preferenceList(cluster, key).owners().containsAll(two))
                .findFirst()
                .orElseThrow(() ->
                        new ScenarioFailedException(
                                "This scenario needs keys with at least two replicas."));
    }

    private static PreferenceList preferenceList(ScenarioOperations cluster, String key) {
        return cluster.ring().preferenceList(Key.utf8(key));
    }

    /** Writes every key through one node; fails if a write is not acknowledged. */
    void put(String coordinator, String value) {
        write(coordinator, value, "write");
    }

    void delete(String coordinator) {
        write(coordinator, null, "delete");
    }

    private void write(String coordinator, @Nullable String value, String operation) {
        for (String key : all) {
            Write write = cluster.write(coordinator, key, value);
            cluster.check(
                    write.acknowledged(),
                    key + " was answered with " + write.status() + ": " + write.outcome());
            versions.put(key, write.version());
        }
        cluster.evidence(
                DisplayFormat.count(all.size(), operation)
                        + " acknowledged through "
                        + coordinator);
    }

    /**
     * Returns the nodes that store the last acknowledged version of a key, which may be a delete.
     */
    private Set<NodeId> holders(String key, String coordinator) {
        return cluster.inspect(coordinator, key).stream()
                .filter(replica -> Objects.equals(versions.get(key), replica.version()))
                .map(replica -> new NodeId(replica.node()))
                .collect(Collectors.toSet());
    }

    /** Returns the number of keys whose last acknowledged version a node does not have. */
    long missingOn(String node, String coordinator) {
        return all.stream()
                .filter(key -> !holders(key, coordinator).contains(new NodeId(node)))
                .count();
    }

    /** Whether all owners of each key have its last acknowledged version. */
    boolean onAllOwners(String coordinator) {
        return all.stream()
                .allMatch(key ->
                        holders(key, coordinator)
                                .containsAll(preferenceList(cluster, key).owners()));
    }

    /**
     * Returns the number of keys on each node. Fails if an owner lacks a key, or if another node
     * stores it.
     */
    Map<NodeId, Integer> countByNode(String coordinator) {
        Map<NodeId, Integer> counts = new TreeMap<>();
        for (String key : all) {
            Set<NodeId> holders = holders(key, coordinator);
            cluster.check(
                    holders.equals(Set.copyOf(preferenceList(cluster, key).owners())),
                    key + " is not on the nodes that the ring assigns to it.");
            holders.forEach(node -> counts.merge(node, 1, Integer::sum));
        }
        return counts;
    }

    void checkAllReadable(String coordinator, String value) {
        for (String key : all) {
            cluster.check(value.equals(cluster.get(coordinator, key)), key + " was lost.");
        }
    }

    void checkAllDeleted() {
        for (String node : cluster.nodes()) {
            for (String key : all) {
                String value = cluster.get(node, key);
                cluster.check(value == null, key + " came back through " + node + ": " + value);
            }
        }
        cluster.evidence("no key can be read through any node");
    }
}
