package dev.minidynamo.api;

import java.util.Collection;
import java.util.Locale;
import java.util.function.Predicate;

/** The condition of a node, as users see it: a word, which the page shows with an icon. */
public enum NodeCondition {
    UP,
    STARTING,
    SUSPECT,
    DOWN,
    PAUSED,
    CUT_OFF,
    DISK_FULL,
    UNKNOWN;

    /**
     * Returns the condition of a node that answers, from its own report and those of the other
     * nodes. A node is cut off if more than half of all nodes believe that it is down. So no node
     * is cut off if the network splits into two equal halves, which may both serve requests.
     */
    public static NodeCondition of(String id, NodeReport report, Collection<NodeReport> others) {
        if (majorityReports(others, other -> other.considersDown(id))) {
            return CUT_OFF;
        }
        if (majorityReports(others, other -> other.suspects(id))) {
            return SUSPECT;
        }
        return report.store().log().spaceShort() ? DISK_FULL : UP;
    }

    /**
     * Whether {@code test} holds for the reports of more than half of all nodes. The node being
     * judged counts toward the total, although {@code others} does not contain its report.
     */
    private static boolean majorityReports(
            Collection<NodeReport> others, Predicate<NodeReport> test) {
        return others.stream().filter(test).count() * 2 > others.size() + 1;
    }

    public String word() {
        return key().replace('-', ' ');
    }

    /** Returns the words that follow "n1 is" in a sentence. */
    public String phrase() {
        return switch (this) {
            case SUSPECT -> "slow to answer";
            case DISK_FULL -> "out of disk space";
            case UNKNOWN -> "not answering";
            default -> word();
        };
    }

    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Whether the node is starting, paused, down or unknown, so that no answer can be expected from
     * it.
     */
    public boolean stopped() {
        return switch (this) {
            case UP, SUSPECT, CUT_OFF, DISK_FULL -> false;
            case STARTING, DOWN, PAUSED, UNKNOWN -> true;
        };
    }
}
