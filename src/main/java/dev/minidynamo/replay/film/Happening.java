package dev.minidynamo.replay.film;

import dev.minidynamo.replay.notes.Note.Wish;
import dev.minidynamo.replay.order.Past;
import dev.minidynamo.simulator.recording.Words;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Something that is worth a step of its own in a replay. Nodes are given by their names; {@code
 * what} is a key and its value, such as "lunch = pizza".
 */
sealed interface Happening {

    /**
     * A client's request.
     *
     * @param what the key or, for a write, the key and its new value
     * @param answer the answer of the node, or null if there is none
     * @param storedOn the nodes that have stored a successful write in time; otherwise empty
     */
    record Request(
            String node, Wish wish, String what, @Nullable Words answer, List<String> storedOn)
            implements Happening {}

    record HintKept(String keeper, String target, String what) implements Happening {}

    /**
     * A node that was away gets what another one has kept for it.
     *
     * @param already what the target already had, if this is the same or newer, for example from
     *     anti-entropy; otherwise empty
     */
    record HintDelivered(String keeper, String target, String what, String already)
            implements Happening {}

    /** A client's write reaches a node that was paused, or is behind a slow link. */
    record LateWrite(String from, String to, String what) implements Happening {}

    record ReadRepair(String by, String node, String what) implements Happening {}

    record AntiEntropy(String from, String to, String what) implements Happening {}

    /**
     * The state of a node's process has changed.
     *
     * @param before the earlier state of the node, other than starting; null if this is the first
     */
    record Life(String node, Past.State state, Past.@Nullable State before) implements Happening {}

    /** A node considers others down, and is the first one to do so. */
    record Suspicion(String observer, List<String> nodes) implements Happening {}

    /** The faults of links have changed to these; both lists are empty if all links work. */
    record Network(List<List<String>> sides, List<Link> links) implements Happening {}

    /** A link with a fault: all messages get lost, or some of them, or they take longer. */
    record Link(String a, String b, boolean cut, int delayMillis, int lossPercent) {}

    enum Change {
        JOINS,
        LEAVES,
        GONE
    }

    record Ring(String node, Change change) implements Happening {}
}
