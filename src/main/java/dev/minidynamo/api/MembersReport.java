package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * {@code /admin/ring}: the members of the ring, and what each still has to do for the last change.
 *
 * @param settled whether every member knows the current ring, and all data has moved
 */
public record MembersReport(
        String cluster,
        int n,
        int r,
        int w,
        int vnodes,
        List<String> siblings,
        long epoch,
        String fingerprint,
        boolean settled,
        List<Node> nodes) {

    @SuppressWarnings("NullAway") // Jackson passes null for a missing list
    public MembersReport {
        siblings = siblings == null ? List.of() : siblings;
        nodes = nodes == null ? List.of() : nodes;
    }

    /** One member; fields that only the member itself can report are null if it did not answer. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Node(
            NodeId id,
            String addr,
            String zone,
            @JsonInclude @Nullable String agent,
            double ownership,
            boolean leaving,
            boolean answers,
            @Nullable Long epoch,
            @Nullable Integer partitionsToCompare,
            @Nullable Long keysToHandOver) {}

    /** Returns the cluster as a {@code nodes.json} would describe it. */
    public ClusterConfig config() {
        List<Member> members =
                nodes.stream()
                        .map(node -> new Member(node.id, node.addr, node.zone, node.agent))
                        .toList();
        return new ClusterConfig(cluster, members, vnodes, n, r, w, siblings);
    }

    /** The data that a change of the ring moves, or would move, and the epoch after the change. */
    public record Change(long epoch, boolean dryRun, List<Move> moves) {}

    /** The estimated number of keys that move from one member to another. */
    public record Move(NodeId from, NodeId to, int partitions, long keys) {

        /**
         * Returns the partitions and keys that move between members, sorted by source and target.
         *
         * @param keysPerPartition returns the average number of keys in a member's partitions
         */
        public static List<Move> between(
                Ring before, Ring after, ToDoubleFunction<NodeId> keysPerPartition) {
            Map<NodeId, Map<NodeId, Integer>> partitionsMoved = new TreeMap<>();
            for (int partition = 0; partition < Ring.PARTITIONS; partition++) {
                List<NodeId> oldOwners = before.preferenceList(partition).owners();
                List<NodeId> newOwners = after.preferenceList(partition).owners();
                List<NodeId> lost =
                        oldOwners.stream().filter(node -> !newOwners.contains(node)).toList();
                List<NodeId> gained =
                        newOwners.stream().filter(node -> !oldOwners.contains(node)).toList();
                for (int i = 0; i < gained.size(); i++) {
                    partitionsMoved
                            .computeIfAbsent(lost.get(i), _ -> new TreeMap<>())
                            .merge(gained.get(i), 1, Integer::sum);
                }
            }
            List<Move> moves = new ArrayList<>();
            partitionsMoved.forEach((from, byTarget) -> {
                double keys = keysPerPartition.applyAsDouble(from);
                byTarget.forEach((to, n) -> moves.add(new Move(from, to, n, Math.round(keys * n))));
            });
            return moves;
        }
    }
}
