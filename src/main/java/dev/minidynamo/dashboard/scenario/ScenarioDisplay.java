package dev.minidynamo.dashboard.scenario;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * How a script wants the pages to show its run.
 *
 * @param loaded maps a node's name to the text on its card about what it has loaded at its start,
 *     such as "found 5 hints on its disk"
 * @param faultMillis the replay opens at the last fault before this time; if it is null, at the
 *     last fault of the run
 */
public record ScenarioDisplay(Focus focus, Map<String, String> loaded, @Nullable Long faultMillis) {

    public static final ScenarioDisplay USUAL = new ScenarioDisplay(Focus.LAST_KEY, Map.of(), null);

    /** What the cards of the big screen show. */
    public enum Focus {
        /** The copies of the key of the last request. */
        LAST_KEY,
        /** The copies of all keys of the run. A card has room for two. */
        ALL_KEYS,
        /** The log of each node. */
        LOGS,
        /** Like {@link #LOGS}, but a running node says what it has loaded at its start. */
        STARTS
    }

    public String loadedBy(String node) {
        return loaded.getOrDefault(node, "");
    }

    ScenarioDisplay withFocus(Focus other) {
        return new ScenarioDisplay(other, loaded, faultMillis);
    }

    ScenarioDisplay withLoaded(Map<String, String> other) {
        return new ScenarioDisplay(focus, other, faultMillis);
    }

    ScenarioDisplay withFaultBefore(long millis) {
        return new ScenarioDisplay(focus, loaded, millis);
    }
}
