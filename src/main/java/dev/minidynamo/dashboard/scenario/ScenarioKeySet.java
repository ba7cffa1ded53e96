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

    static final int OF_ONE_NODE = 30;

    private static final int TRIES = 1000 * OF_ONE_NODE;

    private final ScenarioOperations run;
    private final List<String> all;
    private final Map<String, String> versions = new LinkedHashMap<>();

    private ScenarioKeySet(ScenarioOperations run, List<String> all) {
        this.run = run;
        this.all = all;
    }

    /** Chooses any keys, without writing them. */
    static ScenarioKeySet anywhere(ScenarioOperations run, int count) {
        return new ScenarioKeySet(run, IntStream.range(0, count).mapToObj(run::key).toList());
    }

    /** Chooses keys that a node owns and that have the same fallback, without writing them. */
    static ScenarioKeySet of(ScenarioOperations run, String owner) {
        Map<List<NodeId>, List<String>> byFallback = new HashMap<>();
        for (int i = 0; i < TRIES; i++) {
            String key = run.key(i);
            PreferenceList places = places(run, key);
            if (places.isPrimary(new NodeId(owner))) {
                List<NodeId> fallback = places.fallbacks().stream().limit(1).toList();
                List<String> keys = byFallback.computeIfAbsent(fallback, _ -> new ArrayList<>());
                keys.add(key);
                if (keys.size() == OF_ONE_NODE) {
                    return new ScenarioKeySet(run, keys);
                }
            }
        }
        throw new ScenarioFailedException(
                owner + " is a replica of too few keys for this scenario.");
    }

    /** Returns a key with this prefix whose replicas include the first two nodes. */
    static String ofTwoNodes(ScenarioOperations run, String beginning) {
        List<NodeId> two = run.ring().nodes().stream().limit(2).toList();
        return IntStream.range(0, TRIES)
                .mapToObj(i -> beginning + run.key("cart" + i))
                .filter(key -> places(run, key).primaries().containsAll(two))
                .findFirst()
                .orElseThrow(() ->
                        new ScenarioFailedException(
                                "This scenario needs keys with at least two replicas."));
    }

    private static PreferenceList places(ScenarioOperations run, String key) {
        return run.ring().preferenceList(Key.utf8(key));
    }

    /** Writes every key through one node; fails if a write is not acknowledged. */
    void put(String through, String value) {
        write(through, value, "write");
    }

    void delete(String through) {
        write(through, null, "delete");
    }

    private void write(String through, @Nullable String value, String what) {
        for (String key : all) {
            Write write = run.write(through, key, value);
            run.check(
                    write.acknowledged(),
                    key + " was answered with " + write.status() + ": " + write.outcome());
            versions.put(key, write.version());
        }
        run.evidence(DisplayFormat.count(all.size(), what) + " acknowledged through " + through);
    }

    /**
     * Returns the nodes that store the last acknowledged version of a key, which may be a delete.
     */
    private Set<NodeId> holders(String key, String through) {
        return run.inspect(through, key).stream()
                .filter(held -> Objects.equals(versions.get(key), held.version()))
                .map(held -> new NodeId(held.node()))
                .collect(Collectors.toSet());
    }

    /** Returns the number of keys whose last acknowledged version a node does not have. */
    long missingOn(String node, String through) {
        return all.stream()
                .filter(key -> !holders(key, through).contains(new NodeId(node)))
                .count();
    }

    /** Whether all owners of each key have its last acknowledged version. */
    boolean onAllOwners(String through) {
        return all.stream()
                .allMatch(key -> holders(key, through).containsAll(places(run, key).primaries()));
    }

    /**
     * Returns the number of keys on each node. Fails if an owner lacks a key, or if another node
     * stores it.
     */
    Map<NodeId, Integer> countByNode(String through) {
        Map<NodeId, Integer> counts = new TreeMap<>();
        for (String key : all) {
            Set<NodeId> holders = holders(key, through);
            run.check(
                    holders.equals(Set.copyOf(places(run, key).primaries())),
                    key + " is not on the nodes that the ring assigns to it.");
            holders.forEach(node -> counts.merge(node, 1, Integer::sum));
        }
        return counts;
    }

    void readAll(String through, String value) {
        for (String key : all) {
            run.check(value.equals(run.get(through, key)), key + " was lost.");
        }
    }

    void readNothing() {
        for (String node : run.nodes()) {
            for (String key : all) {
                String value = run.get(node, key);
                run.check(value == null, key + " came back through " + node + ": " + value);
            }
        }
        run.evidence("no key can be read through any node");
    }
}
