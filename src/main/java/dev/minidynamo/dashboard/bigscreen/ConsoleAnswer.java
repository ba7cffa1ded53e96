package dev.minidynamo.dashboard.bigscreen;

import static java.util.Objects.requireNonNullElse;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.console.ConsoleValueFormat;
import dev.minidynamo.dashboard.console.KeptMetadata;
import dev.minidynamo.dashboard.console.ResponseExplainer;
import dev.minidynamo.dashboard.console.ResponseExplainer.UnseenPut;
import dev.minidynamo.dashboard.console.ResponseExplanation;
import dev.minidynamo.dashboard.console.ResponseExplanation.Outcome;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * A request of the console and its answer, as the big screen lists them.
 *
 * @param verb the name of the request, such as "Get" or "Strict put"
 * @param written the value of a put; null for other requests, and for a put that merges siblings
 * @param quorum such as "W=1"; empty if it is the default
 * @param found the values that a read has returned
 * @param why the sentences that explain the outcome
 * @param versionMillis the time in the version that was written or read; 0 if there is none
 * @param context the context of a read of a key that keeps siblings; otherwise empty
 * @param merged the proposed merge of the siblings, if a read has returned several
 */
public record ConsoleAnswer(
        Key key,
        String verb,
        @Nullable ValueLabel written,
        String node,
        String mode,
        String quorum,
        boolean conditional,
        Outcome outcome,
        List<ValueLabel> found,
        String why,
        long versionMillis,
        String context,
        @Nullable String merged,
        KeptMetadata kept) {

    /**
     * The maximum length of a proposed merge. A longer one must be edited in the console of the
     * page Live.
     */
    static final int MAX_MERGED_LENGTH = 1_000;

    /** The maximum length of a name. It is limited because it can be user input of any length. */
    static final int MAX_TEXT_LENGTH = 200;

    /** The maximum length of a reason, which can name each node and quote user input. */
    static final int MAX_REASON_LENGTH = 600;

    /**
     * Describes the answer to a request; {@code unseen} has the overwritten puts of the same key.
     */
    static ConsoleAnswer of(
            ConsoleForm form,
            ConsoleResult result,
            ClusterSnapshot cluster,
            List<UnseenPut> unseen) {
        ExplainResponse response = result.response();
        ResponseExplanation explanation =
                response == null
                        ? ResponseExplanation.of(Outcome.FAILED, result.headline())
                        : new ResponseExplainer(form, response, cluster, unseen).explain();
        return new ConsoleAnswer(
                form.key().key(),
                verb(form, cluster),
                form.puts() && form.context().isEmpty() ? ValueLabel.ofText(form.value()) : null,
                ValueTextDecoder.truncate(form.node(), MAX_TEXT_LENGTH),
                ValueTextDecoder.truncate(form.mode(), MAX_TEXT_LENGTH),
                ValueTextDecoder.truncate(form.unusualQuorum(cluster.config()), MAX_TEXT_LENGTH),
                form.isConditional(),
                explanation.outcome(),
                response == null ? List.of() : ValueLabel.of(response),
                ValueTextDecoder.truncate(explanation.reason(), MAX_REASON_LENGTH),
                response == null ? 0 : requireNonNullElse(response.writtenAtMillis(), 0L),
                response == null ? "" : requireNonNullElse(response.context(), ""),
                merged(result),
                result.kept(form));
    }

    private static String verb(ConsoleForm form, ClusterSnapshot cluster) {
        String put = form.context().isEmpty() ? "Put" : "Merge";
        String verb = form.reads() ? "Get" : form.puts() ? put : "Delete";
        if (form.isConditional()) {
            return "Conditional " + verb.toLowerCase(Locale.ROOT);
        }
        if (form.mode().equals("strict")) {
            return "Strict " + verb.toLowerCase(Locale.ROOT);
        }
        return cluster.mode().equals("strict") ? "Sloppy " + verb.toLowerCase(Locale.ROOT) : verb;
    }

    private static @Nullable String merged(ConsoleResult result) {
        ExplainResponse response = result.response();
        if (response == null
                || response.context() == null
                || response.siblings().size() < 2
                || result.mergeFormat(ConsoleValueFormat.TEXT) != ConsoleValueFormat.TEXT) {
            return null;
        }
        String value = result.merged(ConsoleValueFormat.TEXT);
        return value.length() > MAX_MERGED_LENGTH ? null : value;
    }
}
