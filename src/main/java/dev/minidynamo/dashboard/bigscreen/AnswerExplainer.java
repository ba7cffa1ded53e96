package dev.minidynamo.dashboard.bigscreen;

import static dev.minidynamo.dashboard.cluster.DisplayFormat.list;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ExplainResponse.Replica;
import dev.minidynamo.dashboard.bigscreen.ConsoleAnswer.Outcome;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;

import org.springframework.util.StringUtils;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Says in one short sentence why a request of the console got its answer. The sentences are in the
 * past tense, because they stay on the screen while the cluster changes. They claim only what a
 * node has confirmed or reported, so a node that had not answered yet is not named. For unusual
 * outcomes, the sentence is that of the console.
 */
final class AnswerExplainer {

    private final ConsoleForm form;
    private final ConsoleResult result;
    private final ClusterSnapshot cluster;
    private final List<ConsoleAnswer> earlier;

    /** A write that a read has missed, and the node that has it as a copy or as a hint. */
    private record MissedWrite(String node, CellPreview cell) {}

    AnswerExplainer(
            ConsoleForm form,
            ConsoleResult result,
            ClusterSnapshot cluster,
            List<ConsoleAnswer> earlier) {
        this.form = form;
        this.result = result;
        this.cluster = cluster;
        this.earlier = earlier;
    }

    Outcome outcome() {
        ExplainResponse response = result.response();
        if (response == null) {
            return Outcome.FAILED;
        }
        return switch (response.outcome()) {
            case WRITTEN -> form.puts() ? Outcome.STORED : Outcome.DELETED;
            case FOUND -> missedWrite(response).isPresent() ? Outcome.OLD : Outcome.FOUND;
            case NOT_FOUND -> Outcome.NOT_FOUND;
            case INDETERMINATE, DISK_FULL -> Outcome.UNCERTAIN;
            case CONFLICT,
                    CONDITION_FAILED,
                    REJECTED,
                    UNAVAILABLE,
                    NOT_ATTEMPTED,
                    EXPIRED,
                    UNKNOWN ->
                    Outcome.REFUSED;
            case null -> Outcome.REFUSED;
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
            return form.puts()
                    ? quoted(ValueLabel.ofText(form.value()), "It")
                            + " replaced the values that the client had read."
                    : "It removed the values that the client had read.";
        }
        List<String> ahead = nodes(response, replica -> replica.kind() == Kind.SUPERSEDED);
        if (!ahead.isEmpty()) {
            return list(ahead) + " already had a later write.";
        }
        List<String> owners =
                nodes(response, replica -> replica.standsFor() == null && hasStored(replica));
        List<String> keepers =
                nodes(response, replica -> replica.standsFor() != null && hasStored(replica));
        if (keepers.isEmpty() && response.hinted().isEmpty()) {
            return owners.size() == 1
                    ? "The copy on %s was enough.".formatted(list(owners))
                    : "The copies on %s were enough.".formatted(list(owners));
        }
        if (keepers.isEmpty()) {
            return "It went to %s, with a hint for %s."
                    .formatted(list(owners), list(response.hinted()));
        }
        Set<String> targets = new TreeSet<>();
        response.replicas().stream()
                .filter(AnswerExplainer::hasStored)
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
        Optional<MissedWrite> missed = missedWrite(response);
        if (missed.isPresent()) {
            return whyMissed(response, missed.get());
        }
        int values = response.siblings().size();
        if (values > 1) {
            return values == 2
                    ? "Neither write had seen the other. Unlike most keys, this one keeps both."
                    : "No write had seen the others, so this key kept all %d.".formatted(values);
        }
        List<String> answering = answering(response);
        String answered = list(answering);
        if (cluster.nodes().stream().anyMatch(node -> isOnOtherSide(node.id()))
                && answering.stream().noneMatch(this::isOnOtherSide)) {
            return "%s answered from what its own side had.".formatted(form.node());
        }
        if (result.mayBeOld()) {
            return "Only %s answered.".formatted(answered);
        }
        if (outcome() == Outcome.NOT_FOUND) {
            return "%s answered, and %s.".formatted(answered, response.why());
        }
        if (!response.place().primaries().contains(form.node())
                && !answering.contains(form.node())) {
            return "%s is not an owner, so it got the answers of %s."
                    .formatted(form.node(), answered);
        }
        return overwritten(response)
                .map(value -> "The last write wins, so “%s” is lost.".formatted(value.text()))
                .orElse(answered + " answered.");
    }

    private String whyMissed(ExplainResponse response, MissedWrite missed) {
        String write = quoted(ValueLabel.newest(missed.cell), "a later write");
        String answered = list(answering(response));
        if ("strict".equals(response.mode())) {
            return "%s lacked %s. A strict read can miss a sloppy write."
                    .formatted(answered, write);
        }
        return isOnOtherSide(missed.node)
                ? "%s could not reach the other side, which had %s.".formatted(form.node(), write)
                : "Only %s answered, and %s had %s.".formatted(answered, missed.node, write);
    }

    /** Returns the last value of the console that the value of this read has replaced. */
    private Optional<ValueLabel> overwritten(ExplainResponse response) {
        if (cluster.ring().keepsSiblings(form.key().key())) {
            return Optional.empty();
        }
        return earlier.reversed().stream()
                .filter(answer -> answer.outcome() == Outcome.STORED)
                .filter(answer -> answer.versionMillis() < versionMillis(response))
                .map(ConsoleAnswer::written)
                .filter(Objects::nonNull)
                .filter(value -> value.literal() && !ValueLabel.of(response).contains(value))
                .findFirst();
    }

    private String whyRefused(ExplainResponse response) {
        String why = response.why();
        if (why == null) {
            return result.headline();
        }
        boolean strict = "strict".equals(response.mode());
        List<String> unreachable = unreachable(response, strict);
        int owners = response.place().primaries().size();
        int candidates = owners + (strict ? 0 : response.place().fallbacks().size());
        if (candidates - unreachable.size() < response.required() && !unreachable.isEmpty()) {
            String needed =
                    strict
                            ? "%d of the %d owners".formatted(response.required(), owners)
                            : DisplayFormat.count(response.required(), "node");
            return "It needed %s, but %s could not reach %s."
                    .formatted(needed, form.node(), list(unreachable));
        }
        List<String> answering =
                nodes(
                        response,
                        replica -> replica.standsFor() == null && replica.kind().isAnswer());
        if (form.reads() && !unreachable.isEmpty() && answering.size() < response.required()) {
            return "It needed %s, but %s."
                    .formatted(
                            DisplayFormat.count(response.required(), "answer"),
                            answering.isEmpty()
                                    ? "no owner answered"
                                    : "of the owners only " + list(answering) + " answered");
        }
        return StringUtils.capitalize(why) + ".";
    }

    /**
     * Returns the nodes that the coordinator could not reach. Its answer does not list the
     * fallbacks that are down, so these are taken from the state of the cluster.
     */
    private List<String> unreachable(ExplainResponse response, boolean strict) {
        Set<String> down = new TreeSet<>(nodes(response, replica -> replica.kind() == Kind.DOWN));
        if (!strict) {
            List<String> listed = nodes(response, _ -> true);
            response.place().fallbacks().stream()
                    .filter(node -> !listed.contains(node))
                    .filter(node ->
                            !cluster.runs(node)
                                    || cluster.availability()
                                            .unreachableFrom(form.node())
                                            .contains(node))
                    .forEach(down::add);
        }
        return List.copyOf(down);
    }

    /**
     * Returns the newest write on the nodes that did not answer a read, if it is newer than the
     * answer. Siblings are left out, because a later one need not replace an earlier one.
     */
    private Optional<MissedWrite> missedWrite(ExplainResponse response) {
        List<String> answering = answering(response);
        long answeredMillis = versionMillis(response);
        return cluster.copies().compare(form.key().key(), cluster.ring()).holdings().stream()
                .filter(holding -> !answering.contains(holding.node().value()))
                .flatMap(holding ->
                        holding.cells().map(cell -> new MissedWrite(holding.node().value(), cell)))
                .filter(write -> response.context() == null && !write.cell.unreadable())
                .filter(write -> write.cell.version().wallMillis() > answeredMillis)
                .filter(write -> answeredMillis > 0 || !write.cell.alive().isEmpty())
                .max(Comparator.comparing(write -> write.cell.version()));
    }

    private boolean isOnOtherSide(String node) {
        return NetworkSplit.of(cluster)
                .filter(split -> split.separates(form.node(), node))
                .isPresent();
    }

    private static long versionMillis(ExplainResponse response) {
        return Objects.requireNonNullElse(response.writtenAtMillis(), 0L);
    }

    private static List<String> answering(ExplainResponse response) {
        return nodes(response, replica -> replica.kind().isAnswer());
    }

    private static String quoted(ValueLabel label, String otherwise) {
        return label.literal() ? "“" + label.text() + "”" : otherwise;
    }

    private static boolean hasStored(Replica replica) {
        return replica.kind() == Kind.ACK;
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
