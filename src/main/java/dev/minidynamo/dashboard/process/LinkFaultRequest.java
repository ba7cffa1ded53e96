package dev.minidynamo.dashboard.process;

import dev.minidynamo.store.model.NodeId;

import java.util.Map;
import java.util.Set;

/** A requested fault of the link between two nodes, in both directions, for some seconds. */
public record LinkFaultRequest(
        NodeId a, NodeId b, boolean drop, int delayMillis, int lossPercent, int seconds) {

    /** Long enough for a demonstration; a forgotten fault then ends by itself. */
    private static final int MAX_SECONDS = 600;

    public LinkFaultRequest {
        if (a.equals(b)) {
            throw new IllegalArgumentException("a and b must be two different nodes.");
        }
        requireInRange("delayMillis", delayMillis, 0, 60_000);
        requireInRange("lossPercent", lossPercent, 0, 100);
        requireInRange("seconds", seconds, 1, MAX_SECONDS);
    }

    private static void requireInRange(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    name + " is " + value + "; it must be " + min + " to " + max + ".");
        }
    }

    /**
     * Creates a fault that drops all messages between two nodes for ten minutes, the maximum time.
     */
    public static LinkFaultRequest cut(String a, String b) {
        return new LinkFaultRequest(new NodeId(a), new NodeId(b), true, 0, 0, MAX_SECONDS);
    }

    /**
     * Parses the fields of a request. If the field {@code kind} is missing, the link is slowed if
     * there is a delay or a loss, and cut otherwise.
     */
    public static LinkFaultRequest of(Map<String, String> fields) {
        boolean delays = !text(fields, "delayMillis").isEmpty();
        boolean loses = !text(fields, "lossPercent").isEmpty();
        String kind = text(fields, "kind");
        if (!Set.of("cut", "slow", "").contains(kind)) {
            throw new IllegalArgumentException("kind is \"" + kind + "\"; it must be cut or slow.");
        }
        return new LinkFaultRequest(
                node(fields, "a"),
                node(fields, "b"),
                kind.equals("cut") || (kind.isEmpty() && !delays && !loses),
                number(fields, "delayMillis", loses ? 0 : 200),
                number(fields, "lossPercent", 0),
                number(fields, "seconds", 30));
    }

    private static String text(Map<String, String> fields, String name) {
        return fields.getOrDefault(name, "").strip();
    }

    private static NodeId node(Map<String, String> fields, String name) {
        String id = text(fields, name);
        if (id.isEmpty()) {
            throw new IllegalArgumentException(name + " is missing; it must be the id of a node.");
        }
        return new NodeId(id);
    }

    private static int number(Map<String, String> fields, String name, int usual) {
        String text = text(fields, name);
        try {
            return text.isEmpty() ? usual : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    name + " is \"" + text + "\"; it must be a whole number.", e);
        }
    }
}
