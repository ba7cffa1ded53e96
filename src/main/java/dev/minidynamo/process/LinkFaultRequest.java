package dev.minidynamo.process;

import dev.minidynamo.store.model.NodeId;

/** A requested fault of the link between two nodes, in both directions, for some seconds. */
public record LinkFaultRequest(
        NodeId a, NodeId b, boolean drop, int delayMillis, int lossPercent, int seconds) {

    /**
     * The longest duration of a fault. It is enough for a demonstration, and a forgotten fault then
     * ends by itself.
     */
    public static final int MAX_SECONDS = 600;

    public LinkFaultRequest {
        if (a.equals(b)) {
            throw ControlException.badRequest("a and b must be two different nodes.");
        }
        requireInRange("delayMillis", delayMillis, 0, 60_000);
        requireInRange("lossPercent", lossPercent, 0, 100);
        requireInRange("seconds", seconds, 1, MAX_SECONDS);
    }

    private static void requireInRange(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw ControlException.badRequest(
                    name + " is " + value + "; it must be " + min + " to " + max + ".");
        }
    }

    /**
     * Creates a fault that drops all messages between two nodes for ten minutes, the maximum time.
     */
    public static LinkFaultRequest cut(String a, String b) {
        return new LinkFaultRequest(new NodeId(a), new NodeId(b), true, 0, 0, MAX_SECONDS);
    }
}
