package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ExplainResponse.Replica;
import dev.minidynamo.api.ReplicaAnswerText;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ConsoleResult.Row;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists what each replica did in each round of a request, for the table below the console. */
final class ReplicaRounds {

    private ReplicaRounds() {}

    /** Returns the rows by the title of their round, which is "" if there is only one round. */
    static Map<String, List<Row>> of(
            ConsoleForm form, ExplainResponse response, ClusterSnapshot cluster) {
        Map<String, List<Row>> rounds = new LinkedHashMap<>();
        for (ExplainResponse.Round round : response.rounds()) {
            String title =
                    round.subject() == null
                            ? ReplicaAnswerText.title(
                                    "sloppy".equals(response.consistency()),
                                    form.reads(),
                                    round.round().equals("ask"))
                            : "Round "
                                    + (rounds.size() + 1)
                                    + ": "
                                    + ReplicaAnswerText.stepOfAgreement(
                                            round.subject(), round.round().equals("store"));
            rounds.put(
                    response.rounds().size() == 1 ? "" : title,
                    asked(response, round)
                            .map(replica -> row(form, response, replica, cluster))
                            .toList());
        }
        return rounds;
    }

    private static boolean isStrict(ExplainResponse response) {
        return "strict".equals(response.consistency());
    }

    /**
     * Returns the replicas that a round concerns. The first round of a write that keeps siblings
     * needs one replica only, and does not ask the others.
     */
    private static Stream<Replica> asked(ExplainResponse response, ExplainResponse.Round round) {
        boolean one = round.round().equals("ask") && "sloppy".equals(response.consistency());
        return round.replicas().stream().filter(sibling -> !one || sibling.kind() != Kind.UNASKED);
    }

    private static Row row(
            ConsoleForm form, ExplainResponse response, Replica replica, ClusterSnapshot cluster) {
        String answer = replica.answer();
        Kind kind = replica.kind();
        if (kind == Kind.DOWN && cluster.runs(replica.node())) {
            return new Row(
                    replica,
                    ReplicaAnswerText.UNREACHABLE,
                    ReplicaAnswerText.unreachableFrom(form.node()));
        }
        if (kind == Kind.ACK && replica.standsFor() != null) {
            return new Row(replica, answer, ReplicaAnswerText.STORED_AS_HINT);
        }
        if (kind == Kind.STALE && !form.isConditional()) {
            return new Row(
                    replica, answer, ReplicaAnswerText.meaning(kind) + ", which is being repaired");
        }
        long answered = response.replicas().stream().filter(one -> one.kind().isAnswer()).count();
        if (kind == Kind.NEWEST && answered < cluster.config().n() && !isStrict(response)) {
            String meaning =
                    answered == 1
                            ? "is the only replica that answered"
                            : "has the latest version of the " + answered + " that answered";
            return new Row(replica, answer, meaning);
        }
        return new Row(replica, answer, ReplicaAnswerText.meaning(kind));
    }
}
