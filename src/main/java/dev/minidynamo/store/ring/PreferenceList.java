package dev.minidynamo.store.ring;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * All nodes of the ring, except one that is leaving it, in the order in which they are responsible
 * for a partition (Dynamo, SOSP 2007, §4.3 and §4.6).
 *
 * @param owners the first N nodes of the list, which own the partition's keys
 * @param fallbacks the other nodes, in the order in which they stand in for a dead owner
 */
public record PreferenceList(List<NodeId> owners, List<NodeId> fallbacks) {

    public PreferenceList {
        owners = List.copyOf(owners);
        fallbacks = List.copyOf(fallbacks);
    }

    /**
     * Creates the list from the nodes in clockwise order. The first node of each zone precedes all
     * others, so that the owners are in different zones if possible.
     */
    static PreferenceList of(List<NodeId> walk, ClusterConfig config) {
        List<NodeId> spread = new ArrayList<>();
        List<NodeId> rest = new ArrayList<>();
        Set<String> used = new HashSet<>();
        for (NodeId node : walk) {
            String zone = config.member(node).zone(); // a node without a zone is its own zone
            (zone.isEmpty() || used.add(zone) ? spread : rest).add(node);
        }
        spread.addAll(rest);
        int n = config.n();
        return new PreferenceList(spread.subList(0, n), spread.subList(n, spread.size()));
    }

    public boolean isOwner(NodeId node) {
        return owners.contains(node);
    }
}
