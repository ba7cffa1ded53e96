package dev.minidynamo.store;

/** What tests of other packages do to the inner parts of a node. */
public final class NodeTools {

    private NodeTools() {}

    /** Returns the timestamp of {@link Node#header}, without the cost of its other fields. */
    public static long lastTimestamp(Node node) {
        return node.timestampGuard().lastTimestamp();
    }

    public static void stopWritingTheClockFile(Node node) {
        node.timestampGuard().stop();
    }
}
