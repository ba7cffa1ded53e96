package dev.minidynamo.store.ring;

import dev.minidynamo.store.model.NodeId;

/** One of a node's positions on the ring; the token is an unsigned 64-bit number. */
public record Vnode(long token, NodeId node) implements Comparable<Vnode> {

    /**
     * Orders vnodes clockwise from zero. Equal tokens are ordered by node, so that every node
     * computes the same ring.
     */
    @Override
    public int compareTo(Vnode other) {
        int order = Long.compareUnsigned(token, other.token);
        return order == 0 ? node.compareTo(other.node) : order;
    }
}
