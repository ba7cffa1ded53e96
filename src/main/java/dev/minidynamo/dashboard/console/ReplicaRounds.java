package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ExplainResponse.Replica;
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
                            ? title(form, response, round.round())
                            : "Round " + (rounds.size() + 1) + ": " + stepOfAgreement(round);
            rounds.put(
                    response.rounds().size() == 1 ? "" : title,
                    asked(response, round)
                            .map(replica -> row(form, response, replica, cluster))
                            .toList());
        }
        return rounds;
    }

    private static String stepOfAgreement(ExplainResponse.Round round) {
        boolean stores = round.round().equals("store");
        return switch (round.subject()) {
            case "key" ->
                    stores ? "store the key on a quorum" : "read the key, to check the condition";
            case "ballot" -> stores ? "store a higher ballot" : "read the highest ballot";
            case "proposal" -> stores ? "store the proposal" : "look for an unfinished proposal";
            case null, default -> (stores ? "store the " : "ask for the ") + round.subject();
        };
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

    private static String title(ConsoleForm form, ExplainResponse response, String round) {
        if ("sloppy".equals(response.consistency()) && !form.reads()) {
            return round.equals("ask")
                    ? "First round: one replica adds the change to the values that it has"
                    : "Second round: send the result to all replicas";
        }
        if (round.equals("ask")) {
            return "First round: ask a quorum for the newest version";
        }
        return form.reads()
                ? "Second round: make sure that a quorum has it"
                : "Second round: store a newer version on a quorum";
    }

    private static Row row(
            ConsoleForm form, ExplainResponse response, Replica replica, ClusterSnapshot cluster) {
        String answer = replica.answer();
        Kind kind = replica.kind();
        if (kind == Kind.DOWN && cluster.runs(replica.node())) {
            String meaning = "from " + form.node() + ", so it was not asked";
            return new Row(replica, "unreachable", meaning);
        }
        if (kind == Kind.ACK && replica.standsFor() != null) {
            return new Row(replica, answer, "stored it on disk as a hint");
        }
        if (kind == Kind.STALE && form.isConditional()) {
            return new Row(replica, answer, "had an older version");
        }
        long answered = response.replicas().stream().filter(one -> one.kind().isAnswer()).count();
        if (kind == Kind.NEWEST && answered < cluster.config().n() && !isStrict(response)) {
            String meaning =
                    answered == 1
                            ? "is the only replica that answered"
                            : "has the newest version of the " + answered + " that answered";
            return new Row(replica, answer, meaning);
        }
        return new Row(replica, answer, meaning(kind));
    }

    private static String meaning(Kind kind) {
        return switch (kind) {
            case ACK -> "stored it on disk";
            case SUPERSEDED -> "has a newer version";
            case HINTED -> "missed it; another node keeps a hint for it";
            case NEWEST -> "has the newest version";
            case STALE -> "had an older version, which is being repaired";
            case MISSING -> "has no value";
            case REFUSED -> "refused the request";
            case FAILED -> "did not answer in time";
            case DOWN -> "is down, so it was not asked";
            case UNASKED -> "was not asked";
            case PENDING -> "had not answered yet";
        };
    }
}
