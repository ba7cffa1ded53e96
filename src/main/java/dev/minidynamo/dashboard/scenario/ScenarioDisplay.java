package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.ExplainedCut;

import org.jspecify.annotations.Nullable;

/**
 * How a script wants the pages to show its run.
 *
 * @param cut a cut that the headline explains, if there is one
 * @param faultMillis the replay opens at the last fault before this time; if it is null, at the
 *     last fault of the run
 */
public record ScenarioDisplay(Focus focus, @Nullable ExplainedCut cut, @Nullable Long faultMillis) {

    public static final ScenarioDisplay USUAL = new ScenarioDisplay(Focus.LAST_KEY, null, null);

    /** What the cards of the big screen show. */
    public enum Focus {
        /** The copies of the key of the last request. */
        LAST_KEY,
        /** The copies of all keys of the run. A card has room for two. */
        ALL_KEYS,
        /** The log of each node, and its number of keys. */
        LOGS,
        /** Like {@link #LOGS}, but a running node says what it has loaded at its start. */
        STARTS
    }

    ScenarioDisplay withFocus(Focus other) {
        return new ScenarioDisplay(other, cut, faultMillis);
    }

    ScenarioDisplay withCut(@Nullable ExplainedCut other) {
        return new ScenarioDisplay(focus, other, faultMillis);
    }

    ScenarioDisplay withFaultBefore(long millis) {
        return new ScenarioDisplay(focus, cut, millis);
    }
}
