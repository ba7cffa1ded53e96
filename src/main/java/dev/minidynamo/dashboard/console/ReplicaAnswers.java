package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.dashboard.console.ConsoleResult.Row;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The answers of the replicas to one request of the console.
 *
 * @param id identifies the request in {@link LateAnswerTracker}; empty if no answer is pending
 * @param version the version that the request has written or found
 */
public record ReplicaAnswers(String id, Map<String, List<Row>> rounds, @Nullable String version) {

    static ReplicaAnswers of(String id, ConsoleResult result) {
        ExplainResponse response = result.response();
        return new ReplicaAnswers(
                id,
                result.rounds(),
                response == null || response.outcome() == RequestOutcome.CONDITION_FAILED
                        ? null
                        : response.version());
    }

    boolean hasPending() {
        return rounds.values().stream().flatMap(List::stream).anyMatch(ReplicaAnswers::isPending);
    }

    private static boolean isPending(Row row) {
        return row.answer().equals(Kind.PENDING.word());
    }

    /**
     * Returns a copy in which each pending node for which {@code answered} is true is shown as
     * having answered later.
     */
    ReplicaAnswers withLate(Predicate<String> answered) {
        Map<String, List<Row>> updated = new LinkedHashMap<>();
        rounds.forEach((title, rows) ->
                updated.put(
                        title,
                        rows.stream()
                                .map(row ->
                                        isPending(row) && answered.test(row.replica().node())
                                                ? new Row(row.replica(), "answered", "later")
                                                : row)
                                .toList()));
        return new ReplicaAnswers(id, updated, version);
    }
}
