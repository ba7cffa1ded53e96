package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ResponseExplanation.Outcome;
import dev.minidynamo.dashboard.console.ResponseFacts.MissedWrite;

import org.springframework.util.StringUtils;

import java.util.List;

/**
 * Says why a request got its response, for the console, the big screen and the editor's conditional
 * writes. The first sentences are the coordinator's own. A further sentence adds what only an
 * observer of the whole cluster knows; {@link ResponseFacts} decides which one applies.
 */
public final class ResponseExplainer {

    /**
     * A value that a console has stored, and the version of a write whose client could not see it.
     */
    public record UnseenPut(ValueLabel value, long overwrittenAtMillis) {}

    private final ConsoleForm form;
    private final ExplainResponse response;

    private final ResponseFacts facts;

    /** {@code unseen} has such puts of the same key, the oldest first. */
    public ResponseExplainer(
            ConsoleForm form,
            ExplainResponse response,
            ClusterSnapshot cluster,
            List<UnseenPut> unseen) {
        this.form = form;
        this.response = response;

        this.facts = new ResponseFacts(form, response, cluster, unseen);
    }

    public ResponseExplanation explain() {
        if (form.isConditional()) {
            return conditionalWrite();
        }
        return switch (response.outcome()) {
            case WRITTEN -> written(form.context().isEmpty() ? "" : whatWasReplaced());
            case FOUND, NOT_FOUND -> read();
            case null, default -> failure(response);
        };
    }

    /**
     * Explains a request that has failed. The coordinator says whether it may still take effect.
     */
    private static ResponseExplanation failure(ExplainResponse response) {
        boolean uncertain =
                response.outcome() == RequestOutcome.INDETERMINATE
                        || response.outcome() == RequestOutcome.DISK_FULL;
        Outcome outcome = uncertain ? Outcome.UNCERTAIN : Outcome.REFUSED;
        String why = response.reason();
        // Without "why", the node has refused the request at once, and its reason is only a clause.
        String word = (uncertain ? "Uncertain" : "Refused") + (response.why() == null ? ":" : ".");
        return new ResponseExplanation(outcome, false, join(word, why), why);
    }

    // ---- conditional writes

    private ResponseExplanation conditionalWrite() {
        SeenVersion seen = form.lastGet().seen();
        if (response.outcome() == RequestOutcome.WRITTEN) {
            String held =
                    seen.hadValue()
                            ? "The key still had the version that the Get had returned."
                            : "The key had no value, as the Get had found.";
            return written(held);
        }
        ResponseExplanation failure = failedConditionalWrite(seen, response);
        return response.outcome() == RequestOutcome.CONDITION_FAILED
                ? failure.advising("Press Get, and decide again.")
                : failure;
    }

    /** Explains any response to a conditional write except its success. */
    public static ResponseExplanation failedConditionalWrite(
            SeenVersion seen, ExplainResponse response) {
        return switch (response.outcome()) {
            case CONDITION_FAILED -> {
                String why = join(response.reason(), changeSince(seen, response));
                yield new ResponseExplanation(
                        Outcome.REFUSED, false, join("Refused with 412.", why), why);
            }
            case INDETERMINATE, DISK_FULL ->
                    failure(response)
                            .advising(
                                    "Send it again with the same condition. If that gets 412, check"
                                            + " whether the key already has your change.");
            case null, default -> failure(response);
        };
    }

    /**
     * Describes how the key differed from what the user had read. The text does not claim that the
     * other write came after the read, because a sloppy read can return an old value.
     */
    private static String changeSince(SeenVersion seen, ExplainResponse response) {
        if (response.version() == null) {
            return "The value that was read had been deleted, or had expired.";
        }
        return seen.hadValue()
                ? "A write through %s had replaced the value that was read."
                        .formatted(response.writer())
                : "No value was expected, but a write through %s had stored one."
                        .formatted(response.writer());
    }

    // ---- other writes

    private ResponseExplanation written(String observed) {
        Outcome done = form.puts() ? Outcome.STORED : Outcome.DELETED;
        String why = join(response.reason(), observed);
        return new ResponseExplanation(
                done, false, join(StringUtils.capitalize(done.word()) + ".", why), why);
    }

    private String whatWasReplaced() {
        return form.puts()
                ? quoted(ValueLabel.ofText(form.value()), "It")
                        + " replaced the values that the client had read."
                : "It removed the values that the client had read.";
    }

    // ---- reads

    private ResponseExplanation read() {
        String why = join(response.reason(), observedOfRead());
        return new ResponseExplanation(
                facts.outcomeOfRead(), facts.mayBeOld(), join(whatWasFound(), why), why);
    }

    private String whatWasFound() {
        if (response.siblings().size() > 1) {
            return response.siblings().size() + " concurrent values.";
        }
        return response.outcome() == RequestOutcome.FOUND ? "Found." : "Not found.";
    }

    private String observedOfRead() {
        return switch (facts.observationOfRead()) {
            case MISSED_WRITE -> whyMissed(facts.missedWrite().orElseThrow());
            case OWN_SIDE -> "The other side of the split may have a newer value.";
            case FEW_ANSWERS -> "The nodes that did not answer may have a newer value.";
            case OVERWRITTEN ->
                    "The last write wins, so “%s” is lost."
                            .formatted(facts.overwritten().orElseThrow().text());
            case NONE -> "";
        };
    }

    private String whyMissed(MissedWrite missed) {
        String write = quoted(ValueLabel.newest(missed.cell()), "a later write");
        if (facts.isStrict()) {
            return "%s had %s, but a strict read can miss a sloppy write."
                    .formatted(missed.node(), write);
        }
        return facts.isOnOtherSide(missed.node())
                ? "The other side of the split had %s.".formatted(write)
                : "%s had %s.".formatted(missed.node(), write);
    }

    private static String join(String first, String second) {
        return (first + " " + second).strip();
    }

    private static String quoted(ValueLabel label, String otherwise) {
        return label.literal() ? "“" + label.text() + "”" : otherwise;
    }
}
