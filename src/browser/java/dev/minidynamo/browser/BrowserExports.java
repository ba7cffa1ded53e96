package dev.minidynamo.browser;

import dev.minidynamo.teaching.SimulationRecordingFactory;
import dev.minidynamo.teaching.StaleReadOdds;
import dev.minidynamo.teaching.exercises.VisitorRule;

import org.teavm.jso.JSExport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The functions that the pages of the lessons call in the browser, instead of asking a server. */
public final class BrowserExports {

    private BrowserExports() {}

    /**
     * Returns the recording that the parameters of a URL describe, as JSON.
     *
     * @param query the parameters: a name, its value, the next name, and so on
     */
    @JSExport
    public static String recording(String[] query) {
        return RecordJsonWriter.of(SimulationRecordingFactory.recording(map(query)));
    }

    /**
     * Records a run like {@link #recording}, but returns only the result as JSON: the promise that
     * the run breaks, if any.
     */
    @JSExport
    public static String finding(String[] query) {
        return RecordJsonWriter.of(SimulationRecordingFactory.recording(map(query)).finding());
    }

    /**
     * Returns the number of stale reads in one part of many short simulated runs, as JSON; see
     * {@link StaleReadOdds#of}.
     */
    @JSExport
    public static String odds(String[] query) {
        return RecordJsonWriter.of(StaleReadOdds.of(map(query)));
    }

    /**
     * Replaces one rule of the store with a visitor's function, until the next call. If the name is
     * empty, all rules are the store's own.
     */
    @JSExport
    public static void follow(String name, VisitorRule.Function rule) {
        VisitorRule.follow(name, rule);
    }

    private static Map<String, List<String>> map(String[] query) {
        Map<String, List<String>> wanted = new HashMap<>();
        for (int i = 0; i < query.length; i += 2) {
            wanted.computeIfAbsent(query[i], _ -> new ArrayList<>()).add(query[i + 1]);
        }
        return wanted;
    }
}
