package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.store.model.Key;

import java.util.List;

/**
 * A request of a scenario and its response, as the pages show them.
 *
 * @param key the key that the big screen follows after this request
 * @param request such as "Put mint into tea through n1"
 * @param values the values that a read has found
 * @param outcome such as "stored" or "503 rejected"; empty if there are values
 * @param why the node's own sentence about a failure, or an empty text
 */
public record ScenarioExchange(
        Key key,
        String request,
        boolean succeeded,
        List<String> values,
        String outcome,
        String why) {

    static ScenarioExchange of(String key, String request, ScenarioClient.Write write) {
        // The sentence about a 412 is advice for programmers, with a long version number.
        String why = write.status() == 412 ? "" : write.why();
        return write.acknowledged()
                ? success(key, request, "stored")
                : new ScenarioExchange(
                        Key.utf8(key),
                        request,
                        false,
                        List.of(),
                        write.status() == 0
                                ? "no response"
                                : write.status() + " " + write.outcome(),
                        why);
    }

    static ScenarioExchange of(String key, String request, ScenarioClient.Read read) {
        String outcome = read.values().isEmpty() ? "not found" : "";
        return new ScenarioExchange(Key.utf8(key), request, true, read.values(), outcome, "");
    }

    static ScenarioExchange success(String key, String request, String outcome) {
        return new ScenarioExchange(Key.utf8(key), request, true, List.of(), outcome, "");
    }
}
