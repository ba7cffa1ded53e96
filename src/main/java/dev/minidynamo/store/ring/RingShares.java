package dev.minidynamo.store.ring;

import dev.minidynamo.store.model.NodeId;

import java.util.stream.IntStream;

/** Shares of all keys, from 0 to 1, that show how much data a change of the members moves. */
public final class RingShares {

    private RingShares() {}

    /**
     * Returns the share of the keys whose first owner is this node, which is the length of its
     * arcs. Only these keys get another first owner when the node joins or leaves.
     */
    public static double ofFirstOwner(Ring ring, NodeId node) {
        long partitions =
                IntStream.range(0, Ring.PARTITIONS)
                        .filter(partition -> ring.owners(partition).getFirst().equals(node))
                        .count();
        return (double) partitions / Ring.PARTITIONS;
    }

    /**
     * Returns the share of the keys that would move if {@code hash modulo nodes} chose the node of
     * a key, and the number of nodes changed.
     */
    public static double movedByModulo(int nodesBefore, int nodesAfter) {
        int period = nodesBefore * nodesAfter;
        long stay =
                IntStream.range(0, period)
                        .filter(hash -> hash % nodesBefore == hash % nodesAfter)
                        .count();
        return 1 - (double) stay / period;
    }
}
