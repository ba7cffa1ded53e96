package dev.minidynamo.dashboard.bigscreen;

import static java.util.Objects.requireNonNullElse;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.console.ConsoleValueFormat;
import dev.minidynamo.dashboard.console.KeptMetadata;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * A request of the console and its answer, as the big screen lists them.
 *
 * @param verb the name of the request, such as "Get" or "Strict put"
 * @param written the value of a put that is no merge; otherwise null
 * @param found the values that a read has returned
 * @param why one sentence that explains the outcome
 * @param versionMillis the time in the version that was written or read; 0 if there is none
 * @param context the context of a read of a key that keeps siblings; otherwise empty
 * @param merged the value that is proposed to replace those of a read, if it has returned several
 */
public record ConsoleAnswer(
        Key key,
        String verb,
        @Nullable ValueLabel written,
        String node,
        String mode,
        Outcome outcome,
        List<ValueLabel> found,
        String why,
        long versionMillis,
        String context,
        @Nullable String merged,
        KeptMetadata kept) {

    /** A longer proposal is edited in the console of the whole page. */
    static final int MAX_MERGED_LENGTH = 1_000;

    /** The limit of a name or a sentence, which can repeat whatever a user has sent. */
    static final int MAX_TEXT_LENGTH = 200;

    /** What the client has learned. */
    public enum Outcome {
        STORED,
        DELETED,
        FOUND,
        /** A read has missed a write that the dashboard knows of. */
        OLD,
        NOT_FOUND,
        REFUSED,
        /** The write has failed, but may still take effect. */
        UNCERTAIN,
        /** The request could not be sent, or the node did not answer. */
        FAILED;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Describes an answer, which follows the {@code earlier} ones about the same key. */
    static ConsoleAnswer of(
            ConsoleForm form,
            ConsoleResult result,
            ClusterSnapshot cluster,
            List<ConsoleAnswer> earlier) {
        AnswerExplainer explainer = new AnswerExplainer(form, result, cluster, earlier);
        ExplainResponse response = result.response();
        return new ConsoleAnswer(
                form.key().key(),
                verb(form),
                form.puts() && form.context().isEmpty() ? ValueLabel.ofText(form.value()) : null,
                ValueTextDecoder.truncate(form.node(), MAX_TEXT_LENGTH),
                ValueTextDecoder.truncate(form.mode(), MAX_TEXT_LENGTH),
                explainer.outcome(),
                response == null ? List.of() : ValueLabel.of(response),
                ValueTextDecoder.truncate(explainer.why(), MAX_TEXT_LENGTH),
                response == null ? 0 : requireNonNullElse(response.writtenAtMillis(), 0L),
                response == null ? "" : requireNonNullElse(response.context(), ""),
                merged(result),
                result.kept(form));
    }

    private static String verb(ConsoleForm form) {
        if (form.puts() && !form.context().isEmpty()) {
            return "Merge";
        }
        String verb = form.reads() ? "Get" : form.puts() ? "Put" : "Delete";
        return form.mode().equals("strict") ? "Strict " + verb.toLowerCase(Locale.ROOT) : verb;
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
