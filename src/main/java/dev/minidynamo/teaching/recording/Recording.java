package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The recording of a simulated cluster, which a page plays back. It contains the complete state
 * after each event, so the page can show any moment without reading the earlier events.
 *
 * <p>Nodes, keys, rings, versions and states are referred to by their indexes in these lists.
 */
public record Recording(
        List<String> nodes,
        Quorums quorums,
        List<Ring> rings,
        List<Place> keys,
        List<Version> versions,
        List<RecordedNodeState> states,
        List<Event> events,
        List<Message> messages,
        List<Comparison> comparisons,
        List<Step> steps,
        ClientObservations told,
        PuzzleOrRuleVerdict finding) {

    /** The number that stands for the client where a node is expected. */
    public static final int CLIENT = -1;

    /**
     * The number that stands for an event that did not happen. For example, a message was lost, or
     * had not arrived at the end of the recording.
     */
    public static final int NEVER = -1;

    private static final double CIRCLE = 360 / 0x1p64;

    /** Returns the angle of a token on the ring, in degrees. */
    public static double angle(long token) {
        double degrees = (token >>> 1) * 2.0 * CIRCLE;
        return Math.round(degrees * 100) / 100.0;
    }

    public Recording with(PuzzleOrRuleVerdict found) {
        return new Recording(
                nodes,
                quorums,
                rings,
                keys,
                versions,
                states,
                events,
                messages,
                comparisons,
                steps,
                told,
                found);
    }

    public record Quorums(int n, int r, int w, int vnodes) {}

    /**
     * One version of the ring.
     *
     * @param arcs the arcs of the ring, clockwise from twelve o'clock
     * @param orders for each key, the nodes of its preference list, the owners first
     */
    public record Ring(List<Arc> arcs, List<List<Integer>> orders) {}

    /**
     * The part of the ring that ends at a virtual node and belongs to it.
     *
     * @param end the angle of the virtual node, from 0 to 360 degrees
     * @param node the node to which the virtual node belongs
     */
    public record Arc(double end, int node) {}

    /**
     * A key, and its position on the ring.
     *
     * @param clientKey for a ballot or a proposal, the index of the key to which it belongs;
     *     otherwise -1. Such keys come last. Replays of older releases lack this field
     */
    public record Place(String name, double angle, int clientKey) {

        /** Returns the place of one of the recording's {@code keys}. */
        public static Place of(String name, Key key, List<Key> keys) {
            return new Place(
                    name,
                    Recording.angle(key.token()),
                    key.isHidden() ? keys.indexOf(HiddenKey.clientKeyOf(key)) : -1);
        }
    }

    /**
     * A version of a key.
     *
     * @param rank the number of recorded writes that this version has seen; of two versions of a
     *     key, the one with the lower rank is out of date
     * @param clock the vector clock, such as "n1 2, n3 1"; empty if the key has none
     * @param ballot for a ballot, its number among the recorded ballots of its key, from 1 for the
     *     lowest; otherwise 0
     * @param timestamp null unless the lesson is about timestamps
     */
    public record Version(
            String value,
            boolean deleted,
            String writer,
            int rank,
            String clock,
            int ballot,
            @Nullable Timestamp timestamp) {}

    /**
     * The timestamp of a version.
     *
     * @param millis its time since the beginning of the recording
     * @param counter orders the timestamps of one millisecond
     */
    public record Timestamp(long millis, int counter) {}

    public record Event(long micros, int ring, List<Integer> states, List<String> texts) {}

    /**
     * A message between two nodes, or between a client and a node.
     *
     * @param arrived the event at which it arrived, or {@link #NEVER}
     * @param dropped the event at which a visitor has lost it, or {@link #NEVER}
     * @param kind ask, write, yes or no
     */
    public record Message(
            int from,
            int to,
            int sent,
            int arrived,
            int dropped,
            String kind,
            String label,
            String text,
            MessagePurpose purpose) {

        Message arrivedAt(int event) {
            return new Message(from, to, sent, event, dropped, kind, label, text, purpose);
        }

        Message droppedAt(int event) {
            return new Message(from, to, sent, arrived, event, kind, label, text, purpose);
        }

        Message saying(UnaryOperator<String> edit) {
            return new Message(
                    from, to, sent, arrived, dropped, kind, label, edit.apply(text), purpose);
        }
    }

    /**
     * The comparison of two nodes' Merkle trees at one level.
     *
     * @param level from 0 for the root to 4 for the keys of a leaf
     * @param mine the hashes or keys of the asking node; an empty hash means that there is no data
     * @param theirs the hashes or keys of the other node
     */
    public record Comparison(
            int event, int asker, int peer, int level, List<String> mine, List<String> theirs) {}

    /**
     * A row of the table that compares a changed step with the usual one.
     *
     * @param request the request whose answer is {@code changed}, or {@link #NEVER}
     */
    public record Difference(Kind kind, String subject, String usual, String changed, int request) {

        public enum Kind {
            /** A slider, or a part that is disabled. Every step has these rows. */
            SETTING,
            /** An answer that differs at most in its coordinator and its time. */
            SAME_RESULT,
            OTHER_RESULT,
            /** An event, a message or a state of the nodes. */
            STATE
        }

        public Difference(Kind kind, String subject, String usual, String changed) {
            this(kind, subject, usual, changed, NEVER);
        }
    }

    /**
     * One step of a lesson: a text, and the events that it describes.
     *
     * @param marks how much is marked on the ring: 0 for nothing, 1 for the key, 2 for the key and
     *     its first owner, and so on. With {@link #NO_RING}, the ring is not drawn
     * @param question the question that the viewer answers before the step is shown, with {@code
     *     choices} as possible answers; empty if there is none
     * @param solution the choice that is right
     * @param race the title of the race between clients to which the step belongs. The page draws
     *     the requests of this race instead of the ring. Empty if there is no race
     * @param usually what the step says in the unchanged lesson, if the viewer's changes of the
     *     lesson have made this wrong; otherwise empty
     * @param differences what the viewer's changes have done by the end of this step
     * @param key the key that the text is about; -1 if the viewer chooses the key
     */
    public record Step(
            String text,
            int from,
            int to,
            int marks,
            boolean trees,
            String question,
            List<String> choices,
            String solution,
            String race,
            String usually,
            List<Difference> differences,
            int key) {

        /** The value of {@code marks} that marks the key and all its owners. */
        public static final int ALL_MARKS = 99;

        /** The value of {@code marks} that leaves the ring out of the picture. */
        public static final int NO_RING = -1;

        public Step(String text, int from, int to) {
            this(text, from, to, ALL_MARKS);
        }

        public Step(String text, int from, int to, int marks) {
            this(text, from, to, marks, false, "", List.of(), "", "", "", List.of(), -1);
        }
    }
}
