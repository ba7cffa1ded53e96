package dev.minidynamo.dashboard.control;

import com.fasterxml.jackson.annotation.JsonProperty;

import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

/**
 * The fields of the requests to {@code /control}, as one record for each kind of request. Each
 * field may be missing, and all other fields are refused.
 */
public final class ControlForms {

    private ControlForms() {}

    /** With {@code wait}, the response comes when the nodes have noticed the action. */
    public record Fault(@JsonProperty("wait") @Nullable String untilNoticed) {

        public boolean waits() {
            return isTrue("wait", untilNoticed);
        }
    }

    public record Removal(@Nullable String dead) {

        public boolean isDead() {
            return isTrue("dead", dead);
        }
    }

    /** With {@code download}, browsers save the report of a scenario as a file. */
    public record Report(@Nullable String download) {}

    /** Either one new node, optionally with its name, or the size that the cluster is to have. */
    public record NewNodes(@Nullable String id, @Nullable String count) {

        /** Returns the wanted size of the cluster, or null if one node is to be added. */
        public @Nullable Integer clusterSize() {
            if (count != null && !count.matches("[1-9]")) {
                throw ControlException.badRequest(
                        "count is \"" + count + "\"; it must be a whole number from 1 to 9.");
            }
            return count == null ? null : Integer.valueOf(count);
        }
    }

    /**
     * The fields that switch the dashboard's traffic generator on or off, and the R, W and mode of
     * its requests.
     */
    public record Traffic(
            @Nullable String on, @Nullable String r, @Nullable String w, @Nullable String mode) {

        /**
         * Returns the choice for a cluster with this N. An empty field chooses the nodes' default.
         */
        public QuorumChoice quorum(int n) {
            String chosenMode = stripped(mode);
            if (!chosenMode.matches("|sloppy|strict")) {
                throw ControlException.badRequest(
                        "mode is \"" + chosenMode + "\"; it must be sloppy or strict.");
            }
            return new QuorumChoice(
                    size("r", r, n), size("w", w, n), chosenMode.isEmpty() ? null : chosenMode);
        }

        private static @Nullable Integer size(String name, @Nullable String field, int n) {
            int size = number(name, field, 1);
            if (size < 1 || size > n) {
                throw ControlException.badRequest(
                        name + " is " + size + "; it must be 1 to " + n + ".");
            }
            return stripped(field).isEmpty() ? null : size;
        }

        public boolean starts() {
            if (on != null && !on.matches("true|false")) {
                throw ControlException.badRequest(
                        "on is \"" + on + "\"; it must be true or false.");
            }
            return !"false".equals(on);
        }
    }

    /**
     * With {@code wait}, a scenario waits for the user before each step. With {@code pause}, it
     * waits for this number of seconds.
     */
    public record ScenarioStart(
            @JsonProperty("wait") @Nullable String stepByStep, @Nullable String pause) {

        private static final int MAX_PAUSE_SECONDS = 60;

        public boolean waits() {
            return stepByStep != null && !stepByStep.equals("false");
        }

        public int pauseSeconds() {
            int seconds = number("pause", pause, 0);
            if (seconds < 0 || seconds > MAX_PAUSE_SECONDS) {
                throw ControlException.badRequest(
                        "pause is " + seconds + "; it must be 0 to " + MAX_PAUSE_SECONDS + ".");
            }
            return seconds;
        }
    }

    /**
     * The fields of a link fault. Without a {@code kind}, the link is slowed if a delay or a loss
     * is given, and cut otherwise.
     */
    public record Link(
            @Nullable String a,
            @Nullable String b,
            @Nullable String kind,
            @Nullable String delayMillis,
            @Nullable String lossPercent,
            @Nullable String seconds) {

        /**
         * The default delay of a slow link. It is visible in the charts, but too short to make
         * requests time out.
         */
        private static final int DEFAULT_DELAY_MILLIS = 200;

        /**
         * The default duration of a link fault. It is long enough for the nodes to notice the
         * fault, and for the user to see its effect.
         */
        private static final int DEFAULT_SECONDS = 30;

        public LinkFaultRequest fault() {
            boolean loses = !stripped(lossPercent).isEmpty();
            boolean cuts =
                    switch (stripped(kind)) {
                        case "cut" -> true;
                        case "slow" -> false;
                        case "" -> !loses && stripped(delayMillis).isEmpty();
                        default ->
                                throw ControlException.badRequest(
                                        "kind is \""
                                                + stripped(kind)
                                                + "\"; it must be cut or slow.");
                    };
            return new LinkFaultRequest(
                    node("a", a),
                    node("b", b),
                    cuts,
                    number("delayMillis", delayMillis, loses ? 0 : DEFAULT_DELAY_MILLIS),
                    number("lossPercent", lossPercent, 0),
                    number("seconds", seconds, DEFAULT_SECONDS));
        }
    }

    private static boolean isTrue(String name, @Nullable String field) {
        if (!stripped(field).matches("true|false|")) {
            throw ControlException.badRequest(
                    name + " is \"" + field + "\"; it must be true or false.");
        }
        return stripped(field).equals("true");
    }

    private static String stripped(@Nullable String field) {
        return field == null ? "" : field.strip();
    }

    private static NodeId node(String name, @Nullable String field) {
        if (stripped(field).isEmpty()) {
            throw ControlException.badRequest(name + " is missing; it must be the id of a node.");
        }
        return nodeId(stripped(field));
    }

    /** Parses a node's id in a request; throws {@link ControlException} if it is not valid. */
    public static NodeId nodeId(String text) {
        try {
            return new NodeId(text);
        } catch (IllegalArgumentException e) {
            throw ControlException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static int number(String name, @Nullable String field, int defaultValue) {
        String text = stripped(field);
        try {
            return text.isEmpty() ? defaultValue : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw ControlException.badRequest(
                    name + " is \"" + text + "\"; it must be a whole number.");
        }
    }
}
