package dev.minidynamo.teaching.course;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Step 7 of the course. It is graded once your {@link CourseNode} implements this interface. */
public interface CartNode {

    /**
     * One value of a cart. The writer and the counter together identify its write among all writes
     * of this key.
     *
     * @param value the value as the client gave it
     * @param writer the node that the client asked
     * @param counter higher than that of the writer's earlier writes of this key
     */
    record Sibling(String value, String writer, long counter) {}

    /**
     * What a node stores for a cart. It has unmodifiable copies of both collections, so it can be
     * sent in a message.
     *
     * @param siblings the values that no write has replaced
     * @param clock for each node, the counter of its last write that this cart has seen
     */
    record Cart(List<Sibling> siblings, Map<String, Long> clock) {

        public static final Cart EMPTY = new Cart(List.of(), Map.of());

        public Cart {
            siblings = List.copyOf(siblings);
            clock = Collections.unmodifiableMap(new TreeMap<>(clock));
        }
    }

    /**
     * A client that waits one second for the result of a read. Only the first result that you
     * report counts.
     */
    interface CartClient {
        /**
         * Reports the values of all siblings, in any order; none if nobody has written the cart.
         * The client merges them, and passes the context to its next write.
         */
        void found(Collection<String> siblings, Map<String, Long> context);

        void fail();
    }

    /** On disk: the carts of this node, by key. They survive a crash, like its copies. */
    default Map<String, Cart> carts() {
        return ((CourseNode) this).machine.carts;
    }

    /**
     * Writes a value, which replaces exactly the values that the client has read.
     *
     * @param context what this client has got with its last read, from any node; empty if there was
     *     none
     */
    void putCart(
            String key, String value, Map<String, Long> context, CourseNode.WriteClient client);

    /** Reads all siblings for a client. */
    void getCart(String key, CartClient client);
}
