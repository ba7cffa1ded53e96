package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.store.NodeEvent;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the events that nodes report to phrases that follow the node's name. */
final class NodeEventText {

    /**
     * The kinds of events that only report a change of state. The timeline skips them, because
     * {@link NodeHistory} derives the same facts from the snapshots.
     */
    private static final Set<String> STATE_KINDS =
            Set.of(
                    "blank",
                    "synchronised",
                    "peer_up",
                    "peer_suspected",
                    "peer_down",
                    "hint_stored",
                    "hint_delivered");

    /**
     * Finds a count such as "3 hints" in the text of an event. Events have no field for the count.
     */
    private static final Pattern COUNT =
            Pattern.compile("\\b(\\d{1,15}) (hint|key|value|byte|stale replica|segment)s?\\b");

    private NodeEventText() {}

    static boolean isAboutState(NodeEvent event) {
        return STATE_KINDS.contains(event.kind());
    }

    static String category(NodeEvent event) {
        return switch (event.kind().replaceAll("_.*", "")) {
            case "hint" -> "hints";
            case "peer" -> "membership";
            case "repaired", "restamped", "pulled" -> "repair";
            case "snapshot", "compacted" -> "storage";
            default -> "other";
        };
    }

    /**
     * Returns the count in an event, which is summed when events are combined; 0 if the event has
     * no such count.
     */
    static long count(NodeEvent event) {
        Matcher count = COUNT.matcher(event.text());
        boolean adds = Set.of("repaired", "pulled", "compacted").contains(event.kind());
        return adds && count.lookingAt() ? Long.parseLong(count.group(1)) : 0;
    }

    /** Returns the phrase for an event, or for several whose counts have this sum. */
    static String phrase(NodeEvent event, long sum) {
        return switch (event.kind()) {
            case "repaired" -> "repaired " + DisplayFormat.count(sum, "stale replica");
            case "pulled" -> "pulled " + DisplayFormat.count(sum, "key") + " by anti-entropy";
            case "compacted" -> "compacted " + DisplayFormat.count(sum, "segment") + " of its log";
            case "snapshot" -> "wrote a snapshot of its index";
            default ->
                    "reports: "
                            + COUNT.matcher(event.text())
                                    .replaceAll(count ->
                                            DisplayFormat.count(
                                                    Long.parseLong(count.group(1)),
                                                    count.group(2)));
        };
    }
}
