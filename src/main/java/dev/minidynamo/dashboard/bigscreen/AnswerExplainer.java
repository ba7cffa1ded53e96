package dev.minidynamo.dashboard.bigscreen;

import static dev.minidynamo.dashboard.cluster.DisplayFormat.list;

import dev.minidynamo.client.CellPreview;
import dev.minidynamo.client.ExplainResponse;
import dev.minidynamo.client.ExplainResponse.Replica;
import dev.minidynamo.dashboard.bigscreen.ConsoleAnswer.Outcome;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.store.coordinator.ReplicaAnswer.Kind;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Says in one short sentence why a request of the console got its answer. The sentences are in the
 * past tense, because they stay on the screen while the cluster changes. For unusual outcomes, the
 * sentence is that of the console.
 */
final class AnswerExplainer {

    private final ConsoleForm form;
    private final ConsoleResult result;
    private final ClusterSnapshot cluster;

    AnswerExplainer(ConsoleForm form, ConsoleResult result, ClusterSnapshot cluster) {
        this.form = form;
        this.result = result;
        this.cluster = cluster;
    }

    Outcome outcome() {
        ExplainResponse response = result.response();
        if (response == null) {
            return Outcome.FAILED;
        }
        return switch (response.outcome()) {
            case "written" -> form.puts() ? Outcome.STORED : Outcome.DELETED;
            case "found" -> missedCopy(response).isPresent() ? Outcome.OLD : Outcome.FOUND;
            case "not found" -> Outcome.NOT_FOUND;
            case "indeterminate", "disk full" -> Outcome.UNCERTAIN;
            case null, default -> Outcome.REFUSED;
        };
    }

    String why() {
        ExplainResponse response = result.response();
        if (response == null) {
            return result.headline();
        }
        return switch (outcome()) {
            case STORED, DELETED -> whyWritten(response);
            case FOUND, OLD, NOT_FOUND -> whyRead(response);
            case REFUSED -> whyRefused(response);
            case UNCERTAIN, FAILED -> result.headline();
        };
    }

    private String whyWritten(ExplainResponse response) {
        if (!form.context().isEmpty()) {
            String write = form.puts() ? quoted(ValueLabel.ofText(form.value()), "It") : "It";
            return write + " replaced the values that the client had read.";
        }
        List<String> owners =
                nodes(response, replica -> replica.standsFor() == null && wasSent(replica));
        List<String> keepers =
                nodes(response, replica -> replica.standsFor() != null && wasSent(replica));
        if (keepers.isEmpty() && response.hinted().isEmpty()) {
            List<String> first = nodes(response, replica -> replica.kind().isAnswer());
            return first.size() == 1
                    ? "The copy on %s was enough.".formatted(list(first))
                    : "The copies on %s were enough.".formatted(list(first));
        }
        if (keepers.isEmpty()) {
            return "It went to %s, with a hint for %s."
                    .formatted(list(owners), list(response.hinted()));
        }
        Set<String> targets = new TreeSet<>();
        response.replicas().stream()
                .filter(AnswerExplainer::wasSent)
                .map(Replica::standsFor)
                .filter(Objects::nonNull)
                .forEach(targets::add);
        if (keepers.contains(form.node())) {
            targets.addAll(response.hinted()); // the coordinator keeps those that no fallback takes
        }
        return "It went %sto %s as a hint for %s."
                .formatted(
                        owners.isEmpty() ? "" : "to " + list(owners) + ", and ",
                        list(keepers),
                        list(List.copyOf(targets)));
    }

    private String whyRead(ExplainResponse response) {
        Optional<CellPreview> missed = missedCopy(response);
        if (missed.isPresent()) {
            return "%s could not reach the other side, which had %s."
                    .formatted(
                            form.node(), quoted(ValueLabel.newest(missed.get()), "a later write"));
        }
        int values = response.siblings().size();
        if (values > 1) {
            return values == 2
                    ? "Neither write had seen the other. Unlike most keys, this one keeps both."
                    : "No write had seen the others, so this key kept all %d.".formatted(values);
        }
        String answered = list(nodes(response, replica -> replica.kind().isAnswer()));
        if (!cluster.unreachableFrom(form.node()).isEmpty()) {
            return "%s answered from what its own side had.".formatted(form.node());
        }
        if (result.mayBeOld()) {
            return "Only %s answered, so this may be old.".formatted(answered);
        }
        if (outcome() == Outcome.NOT_FOUND) {
            return "%s answered, and %s.".formatted(answered, response.why());
        }
        if (!response.place().primaries().contains(form.node())) {
            return "%s is not an owner, so it got the answers of %s."
                    .formatted(form.node(), answered);
        }
        return response.context() == null
                ? "The last write wins; earlier ones are lost. %s answered.".formatted(answered)
                : "%s knew of no other value.".formatted(answered);
    }

    private String whyRefused(ExplainResponse response) {
        List<String> unreachable = nodes(response, replica -> replica.kind() == Kind.DOWN);
        int owners = response.place().primaries().size();
        long reachable =
                response.replicas().stream().filter(replica -> replica.kind() != Kind.DOWN).count();
        if (unreachable.isEmpty() || reachable >= response.required()) {
            return result.headline();
        }
        String needed =
                "strict".equals(response.mode())
                        ? "%d of the %d owners".formatted(response.required(), owners)
                        : response.required() + " nodes";
        return "It needed %s, but %s could not reach %s."
                .formatted(needed, form.node(), list(unreachable));
    }

    /**
     * Returns the newest copy on the other side of a split, if it is newer than the answer to a
     * read. Copies with siblings are left out, because a later one need not replace an earlier one.
     */
    private Optional<CellPreview> missedCopy(ExplainResponse response) {
        List<String> otherSide = cluster.unreachableFrom(form.node());
        long answeredMillis = Objects.requireNonNullElse(response.writtenAtMillis(), 0L);
        return cluster.copies().compare(form.key().key(), cluster.ring()).holdings().stream()
                .filter(holding -> otherSide.contains(holding.node().value()))
                .map(holding -> holding.copy())
                .filter(Objects::nonNull)
                .filter(copy -> response.context() == null && !copy.unreadable())
                .filter(copy -> copy.version().wallMillis() > answeredMillis)
                .filter(copy -> answeredMillis > 0 || !copy.alive().isEmpty())
                .max(Comparator.comparing(CellPreview::version));
    }

    private static String quoted(ValueLabel label, String otherwise) {
        return label.literal() ? "“" + label.text() + "”" : otherwise;
    }

    /** Whether a node has stored the write, or had not answered yet. */
    private static boolean wasSent(Replica replica) {
        return replica.kind().isAnswer() || replica.kind() == Kind.PENDING;
    }

    private static List<String> nodes(ExplainResponse response, Predicate<Replica> filter) {
        return response.replicas().stream()
                .filter(filter)
                .map(Replica::node)
                .distinct()
                .sorted()
                .toList();
    }
}
