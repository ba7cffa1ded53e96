package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.recording.Recording.Difference;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The settings of the simulated cluster in a lesson, and the topics of the messages that are shown.
 *
 * @param spares how many of the nodes are not members at the start, and join later
 * @param keys the keys that the picture can show; the first one is the lesson's key
 * @param detail what the picture shows besides the nodes and their messages
 */
public record LessonSetup(
        int nodes,
        int spares,
        int vnodes,
        int n,
        int r,
        int w,
        Set<LessonMessageTopic> topics,
        List<String> keys,
        Detail detail) {

    public enum Detail {
        NONE,
        TIMESTAMPS,
        /** The memory and the disk of the first owner. */
        LOG
    }

    /**
     * The number of keys besides the lesson's key. They give the nodes data to compare and move.
     */
    static final int OTHER_KEYS = 12;

    /**
     * The maximum number of virtual nodes of a node. With more, the arcs of the ring would be too
     * thin to see.
     */
    private static final int MAX_VNODES = 32;

    /** The maximum number of nodes. The page has this many different colours for nodes. */
    public static final int MAX_NODES = 8;

    /** Returns a cluster with N = 3, R = 2 and W = 2. */
    public static LessonSetup of(int nodes) {
        return new LessonSetup(
                nodes,
                0,
                3,
                3,
                2,
                2,
                Set.of(LessonMessageTopic.DATA),
                List.of(LessonScript.KEY),
                Detail.NONE);
    }

    public LessonSetup withSpares(int more) {
        if (nodes + more > MAX_NODES) {
            throw new IllegalArgumentException("This page shows at most " + MAX_NODES + " nodes.");
        }
        return new LessonSetup(nodes + more, spares + more, vnodes, n, r, w, topics, keys, detail);
    }

    /** Returns this setup with a key that keeps both of two concurrent writes. */
    public LessonSetup ofCart() {
        return withKey(SimClusterSpec.SIBLINGS + "ann");
    }

    LessonSetup withKey(String newKey) {
        return new LessonSetup(nodes, spares, vnodes, n, r, w, topics, List.of(newKey), detail);
    }

    LessonSetup withSecondKey(String second) {
        return new LessonSetup(
                nodes, spares, vnodes, n, r, w, topics, List.of(keys.getFirst(), second), detail);
    }

    LessonSetup showing(LessonMessageTopic... shownTopics) {
        return new LessonSetup(nodes, spares, vnodes, n, r, w, Set.of(shownTopics), keys, detail);
    }

    LessonSetup showing(Detail shownDetail) {
        return new LessonSetup(nodes, spares, vnodes, n, r, w, topics, keys, shownDetail);
    }

    /** Returns the number of other keys. A log that is shown has no room for them. */
    int otherKeys() {
        return detail == Detail.LOG ? 0 : OTHER_KEYS;
    }

    /**
     * Returns this setup with other settings. If N becomes lower than R or W, these are lowered
     * too.
     *
     * @param settings the new values by name: n, r, w and vnodes
     * @throws IllegalArgumentException if a value is out of range
     */
    public LessonSetup with(Map<String, Integer> settings) {
        int newN = requireInRange("n", settings.getOrDefault("n", n), nodes - spares);
        int newR = requireInRange("r", settings.getOrDefault("r", Math.min(r, newN)), newN);
        int newW = requireInRange("w", settings.getOrDefault("w", Math.min(w, newN)), newN);
        int places = requireInRange("vnodes", settings.getOrDefault("vnodes", vnodes), MAX_VNODES);
        return new LessonSetup(nodes, spares, places, newN, newR, newW, topics, keys, detail);
    }

    /** Returns a row for each slider that has another value in the other setup. */
    List<Difference> differencesTo(LessonSetup other) {
        List<Difference> rows =
                new ArrayList<>(
                        List.of(
                                row("N", n, other.n),
                                row("R", r, other.r),
                                row("W", w, other.w),
                                row("Positions of each node", vnodes, other.vnodes)));
        rows.removeIf(row -> row.usual().equals(row.changed()));
        return rows;
    }

    private static Difference row(String slider, int usual, int changed) {
        return new Difference(
                Difference.Kind.SETTING,
                slider,
                Integer.toString(usual),
                Integer.toString(changed));
    }

    public static int requireInRange(String name, int value, int max) {
        if (value < 1 || value > max) {
            throw new IllegalArgumentException(
                    name + " is " + value + "; it must be 1 to " + max + ".");
        }
        return value;
    }

    SimClusterSpec spec() {
        return spec(new SimNetwork.Rates(0, 0, 0, 100, 300));
    }

    public SimClusterSpec spec(SimNetwork.Rates network) {
        return new SimClusterSpec(
                nodes,
                spares,
                n,
                r,
                w,
                SimClusterSpec.Traffic.SLOPPY,
                1,
                1_000,
                network,
                SimClusterSpec.Comparison.AFTER_HEAL,
                SyncMode.ALWAYS,
                vnodes,
                false);
    }
}
