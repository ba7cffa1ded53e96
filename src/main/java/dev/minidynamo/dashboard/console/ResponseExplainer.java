package dev.minidynamo.dashboard.console;

import static dev.minidynamo.dashboard.cluster.DisplayFormat.list;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ExplainResponse.Replica;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ResponseExplanation.Outcome;
import dev.minidynamo.dashboard.console.ResponseFacts.MissedWrite;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;

import org.springframework.util.StringUtils;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Says why a request got its response, for the console, the big screen and the editor's conditional
 * writes. The sentences claim only what a node has confirmed or reported, so they do not name a
 * node that had not responded yet. {@link ResponseFacts} decides which sentence applies.
 */
public final class ResponseExplainer {

    /**
     * A value that a console has stored, and the version of a write whose client could not see it.
     */
    public record UnseenPut(ValueLabel value, long overwrittenAtMillis) {}

    private final ConsoleForm form;
    private final ExplainResponse response;
    private final ClusterSnapshot cluster;
    private final ResponseFacts facts;

    /** {@code unseen} has such puts of the same key, the oldest first. */
    public ResponseExplainer(
            ConsoleForm form,
            ExplainResponse response,
            ClusterSnapshot cluster,
            List<UnseenPut> unseen) {
        this.form = form;
        this.response = response;
        this.cluster = cluster;
        this.facts = new ResponseFacts(form, response, cluster, unseen);
    }

    public ResponseExplanation explain() {
        if (form.isConditional()) {
            return conditionalWrite();
        }
        return switch (response.outcome()) {
            case WRITTEN -> written(quorumOfWrite(), whyWritten());
            case FOUND, NOT_FOUND -> read();
            case CONFLICT, CONDITION_FAILED, REJECTED ->
                    refused(
                            "Refused: %s. Nothing was %s."
                                    .formatted(reportedReason(response), done().word()));
            case UNAVAILABLE -> refused(quorumOfRefusedRead());
            case INDETERMINATE -> uncertain("The write may still take effect later.");
            case DISK_FULL -> uncertain("The others have no space left.");
            case null, default -> ResponseExplanation.of(Outcome.REFUSED, reportedReason(response));
        };
    }

    // ---- conditional writes

    private ResponseExplanation conditionalWrite() {
        SeenVersion seen = form.lastGet().seen();
        if (response.outcome() == RequestOutcome.WRITTEN) {
            String held =
                    seen.hadValue()
                            ? "The key still had the version that the Get had returned."
                            : "The key had no value, as the Get had found.";
            return written(StringUtils.capitalize(done().word()) + ". " + held, held);
        }
        ResponseExplanation failure = failedConditionalWrite(seen, response);
        return switch (response.outcome()) {
            case CONDITION_FAILED ->
                    new ResponseExplanation(
                            failure.outcome(),
                            false,
                            failure.headline() + " Press Get, and decide again.",
                            failure.reason());
            case REJECTED -> refused(failure.headline());
            case null, default -> failure;
        };
    }

    /** Explains any response to a conditional write except its success. */
    public static ResponseExplanation failedConditionalWrite(
            SeenVersion seen, ExplainResponse response) {
        return switch (response.outcome()) {
            case CONDITION_FAILED -> {
                String change = changeSince(seen, response);
                yield new ResponseExplanation(
                        Outcome.REFUSED,
                        false,
                        "Refused with 412: " + change + ". Nothing was changed.",
                        "412: " + change + ".");
            }
            case INDETERMINATE, DISK_FULL -> {
                String why =
                        response.outcome() == RequestOutcome.DISK_FULL
                                ? "too few replicas have space left"
                                : reportedReason(response);
                String unknown =
                        "The write may have taken effect, or may do so later: " + why + ".";
                yield new ResponseExplanation(
                        Outcome.UNCERTAIN,
                        false,
                        unknown
                                + " Send it again with the same condition. If that gets 412, check"
                                + " whether the key already has your change.",
                        unknown);
            }
            case null, default ->
                    ResponseExplanation.of(
                            Outcome.REFUSED,
                            "The conditional write was refused: %s. Nothing was changed."
                                    .formatted(reportedReason(response)));
        };
    }

    /**
     * Describes how the key differed from what the user had read. The text does not claim that the
     * other write came after the read, because a sloppy read can return an old value.
     */
    private static String changeSince(SeenVersion seen, ExplainResponse response) {
        if (response.version() == null) {
            return "the value that was read had been deleted, or had expired";
        }
        return seen.hadValue()
                ? "a write through %s had replaced the value that was read"
                        .formatted(response.writer())
                : "no value was expected, but a write through %s had stored one"
                        .formatted(response.writer());
    }

    // ---- other writes

    private Outcome done() {
        return form.puts() ? Outcome.STORED : Outcome.DELETED;
    }

    private ResponseExplanation written(String headline, String reason) {
        return new ResponseExplanation(done(), false, withHints(headline), reason);
    }

    private ResponseExplanation uncertain(String consequence) {
        String text =
                "%s on %s, but W=%d. %s"
                        .formatted(
                                StringUtils.capitalize(done().word()),
                                successfulNodes(),
                                response.required(),
                                consequence);
        return new ResponseExplanation(Outcome.UNCERTAIN, false, withHints(text), text);
    }

    /**
     * Says how many nodes have acknowledged a write. Fewer than N replicas are called "enough",
     * because the others usually store the write a moment after the response.
     */
    private String quorumOfWrite() {
        String done = StringUtils.capitalize(done().word());
        long stored = facts.successes();
        int n = cluster.config().n();
        return stored < n && facts.fallbacks().isEmpty()
                ? "%s. %d of %d replicas %s enough for the answer (W=%d)."
                        .formatted(
                                done, stored, n, stored == 1 ? "was" : "were", response.required())
                : "%s on %s (W=%d).".formatted(done, successfulNodes(), response.required());
    }

    /**
     * Appends sentences that say for which nodes the write has left hints, and which nodes keep
     * them.
     */
    private String withHints(String headline) {
        List<String> sentences = new ArrayList<>(List.of(headline));
        Set<String> others = new TreeSet<>(response.hinted());
        for (Replica fallback : facts.fallbacks()) {
            sentences.add(
                    fallback.node() + " stored it as a hint for " + fallback.standsFor() + ".");
            others.remove(fallback.standsFor());
        }
        others.forEach(node -> sentences.add("A hint was stored for " + node + "."));
        return String.join(" ", sentences);
    }

    private String whyWritten() {
        List<String> owners = facts.storingOwners();
        return switch (facts.writeCause()) {
            case REPLACED_SIBLINGS ->
                    form.puts()
                            ? quoted(ValueLabel.ofText(form.value()), "It")
                                    + " replaced the values that the client had read."
                            : "It removed the values that the client had read.";
            case SUPERSEDED -> list(facts.ahead()) + " already had a later write.";
            case OWNERS ->
                    owners.size() == 1
                            ? "The copy on %s was enough.".formatted(list(owners))
                            : "The copies on %s were enough.".formatted(list(owners));
            case OWNERS_AND_HINTS ->
                    "It went to %s, with a hint for %s."
                            .formatted(list(owners), list(response.hinted()));
            case FALLBACKS ->
                    "It went %sto %s as a hint for %s."
                            .formatted(
                                    owners.isEmpty() ? "" : "to " + list(owners) + ", and ",
                                    list(facts.keepers()),
                                    list(facts.targetsOfKeepers()));
        };
    }

    // ---- reads

    private ResponseExplanation read() {
        boolean mayBeOld = facts.mayBeOld();
        return new ResponseExplanation(
                facts.outcomeOfRead(),
                mayBeOld,
                mayBeOld ? oldHeadline() : quorumOfRead(),
                whyRead());
    }

    private String quorumOfRead() {
        if (response.siblings().size() > 1) {
            return response.siblings().size() + " concurrent values.";
        }
        String found =
                response.outcome() == RequestOutcome.FOUND
                        ? "Found"
                        : "No value is stored under this key";
        return "%s. %s answered (R=%d).".formatted(found, successfulNodes(), response.required());
    }

    private String oldHeadline() {
        List<String> unreachable = cluster.availability().unreachableFrom(form.node());
        int count = facts.answered().size();
        String answering =
                count == 1 ? "the one replica that answered" : "the replicas that answered";
        boolean late =
                response.replicas().stream().anyMatch(replica -> replica.kind() == Kind.PENDING);
        String others = late ? "Others had not answered yet" : "Others could not be reached";
        if (!unreachable.isEmpty()) {
            others = form.node() + " cannot reach " + DisplayFormat.list(unreachable);
        }
        int values = response.siblings().size();
        String found = values > 1 ? values + " concurrent values" : "Newest value";
        return response.outcome() == RequestOutcome.FOUND
                ? "%s of %s. %s, so this may be old.".formatted(found, answering, others)
                : "No value on %s. %s, %s may have one."
                        .formatted(answering, others, unreachable.isEmpty() ? "and" : "which");
    }

    private String whyRead() {
        int values = response.siblings().size();
        String answered = list(facts.answering());
        return switch (facts.readCause()) {
            case MISSED_WRITE -> whyMissed(facts.missedWrite().orElseThrow());
            case SIBLINGS ->
                    values == 2
                            ? "Neither write had seen the other. Unlike most keys, this one keeps"
                                    + " both."
                            : "No write had seen the others, so this key kept all %d."
                                    .formatted(values);
            case OWN_SIDE -> "%s answered from what its own side had.".formatted(form.node());
            case FEW_ANSWERS -> "Only %s answered.".formatted(answered);
            case NO_VALUE -> "%s answered, and %s.".formatted(answered, response.why());
            case NOT_AN_OWNER ->
                    "%s is not an owner, so it got the answers of %s."
                            .formatted(form.node(), answered);
            case OVERWRITTEN ->
                    "The last write wins, so “%s” is lost."
                            .formatted(facts.overwritten().orElseThrow().text());
            case QUORUM -> answered + " answered.";
        };
    }

    private String whyMissed(MissedWrite missed) {
        String write = quoted(ValueLabel.newest(missed.cell()), "a later write");
        String answered = list(facts.answering());
        if (facts.isStrict()) {
            return "%s lacked %s. A strict read can miss a sloppy write."
                    .formatted(answered, write);
        }
        return facts.isOnOtherSide(missed.node())
                ? "%s could not reach the other side, which had %s.".formatted(form.node(), write)
                : "Only %s answered, and %s had %s.".formatted(answered, missed.node(), write);
    }

    // ---- refusals

    private ResponseExplanation refused(String headline) {
        return new ResponseExplanation(Outcome.REFUSED, false, headline, whyRefused());
    }

    private String quorumOfRefusedRead() {
        return response.replicas().stream().allMatch(replica -> replica.kind().isSkipped())
                ? "Refused: too few of the key's replicas can be reached (R=%d)."
                        .formatted(response.required())
                : "Refused: %s (%s answered, R=%d)."
                        .formatted(
                                reportedReason(response), successfulNodes(), response.required());
    }

    private String whyRefused() {
        return switch (facts.refusalCause()) {
            case UNREACHABLE -> {
                String needed =
                        facts.isStrict()
                                ? "%d of the %d owners"
                                        .formatted(
                                                response.required(),
                                                response.place().primaries().size())
                                : DisplayFormat.count(response.required(), "node");
                yield "It needed %s, but %s could not reach %s."
                        .formatted(needed, form.node(), list(facts.unreachable()));
            }
            case FEW_OWNERS ->
                    "It needed %s, but %s."
                            .formatted(
                                    DisplayFormat.count(response.required(), "answer"),
                                    facts.answeringOwners().isEmpty()
                                            ? "no owner answered"
                                            : "of the owners only "
                                                    + list(facts.answeringOwners())
                                                    + " answered");
            case REPORTED -> StringUtils.capitalize(reportedReason(response)) + ".";
        };
    }

    // ---- what the response reports

    private static String reportedReason(ExplainResponse response) {
        return response.why() != null
                ? response.why()
                : Objects.requireNonNullElse(response.detail(), "the node gave no reason");
    }

    private String successfulNodes() {
        return DisplayFormat.count(
                facts.successes(), facts.fallbacks().isEmpty() ? "replica" : "node");
    }

    private static String quoted(ValueLabel label, String otherwise) {
        return label.literal() ? "“" + label.text() + "”" : otherwise;
    }
}
