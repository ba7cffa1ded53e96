package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.store.model.Key;

import java.util.List;

/**
 * A request of a scenario and its response, as the pages show them.
 *
 * @param key the key that the big screen follows after this request
 * @param request such as "Put mint into tea through n1". It names the quorum and the mode only if
 *     they are not the defaults
 * @param values the values that a read has found
 * @param outcome such as "stored" or "503 rejected"; empty if there are values
 * @param why a sentence that explains the response, or an empty text
 * @param sideBySide whether this exchange is one side of a comparison. The pages show a comparison
 *     instead of the earlier requests
 * @param writes in a comparison, the writes that competed for the key, oldest first
 */
public record ScenarioExchange(
        Key key,
        String request,
        boolean succeeded,
        List<String> values,
        String outcome,
        String why,
        boolean sideBySide,
        List<CompetingWrite> writes) {

    /**
     * One of the writes of a key.
     *
     * @param time the time of day in its version; empty if the time does not decide which write
     *     wins, as in a cart
     * @param lost whether another write has replaced it
     */
    public record CompetingWrite(String value, String writer, String time, boolean lost) {}

    static ScenarioExchange of(String key, String request, ExplainedRequest sent) {
        RequestOutcome outcome = sent.outcome();
        if (outcome == RequestOutcome.WRITTEN) {
            return success(key, request, "stored");
        }
        if (sent.succeeded()) {
            List<String> values = sent.values();
            return new ScenarioExchange(
                    Key.utf8(key),
                    request,
                    true,
                    values,
                    values.isEmpty() ? "not found" : "",
                    "",
                    false,
                    List.of());
        }
        String status =
                sent.status() == 0
                        ? "no response"
                        : sent.status() + (outcome == null ? "" : " " + outcome.word());
        return failure(key, request, status, sent.why());
    }

    /** Describes the response that failed a check. The operation is "read" or "write". */
    static String describe(String operation, String key, ExplainedRequest sent) {
        return "The %s of %s got %s.%s"
                .formatted(
                        operation,
                        key,
                        sent.status() == 0 ? "no response" : sent.status(),
                        sent.succeeded() ? "" : " " + sent.why());
    }

    static ScenarioExchange success(String key, String request, String outcome) {
        return new ScenarioExchange(
                Key.utf8(key), request, true, List.of(), outcome, "", false, List.of());
    }

    static ScenarioExchange failure(String key, String request, String outcome, String why) {
        return new ScenarioExchange(
                Key.utf8(key), request, false, List.of(), outcome, why, false, List.of());
    }

    ScenarioExchange explained(String explanation) {
        return new ScenarioExchange(
                key, request, succeeded, values, outcome, explanation, sideBySide, writes);
    }

    /** Returns this exchange as one side of a comparison. */
    ScenarioExchange compared(String explanation, List<CompetingWrite> competing) {
        return new ScenarioExchange(
                key, request, succeeded, values, outcome, explanation, true, competing);
    }
}
