package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ExplainResponse.Replica;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of a request, as the page shows it.
 *
 * @param mayBeOld whether a read may have missed the last write
 * @param value the value in the chosen format; null if there is not exactly one, or if it is too
 *     long to be shown
 * @param rounds the answers of the replicas by the title of the round, which is "" if there is only
 *     one round
 */
public record ConsoleResult(
        boolean good,
        boolean mayBeOld,
        String headline,
        @Nullable ExplainResponse response,
        @Nullable String value,
        Map<String, List<Row>> rounds,
        String curl,
        List<ConsoleRequestTrace.Step> trace) {

    /** The answer of one replica, as a word and as a phrase. */
    public record Row(Replica replica, String answer, String meaning) {}

    /** Returns the format of a merged value: the chosen one, or hex if a sibling is not text. */
    public ConsoleValueFormat mergeFormat(ConsoleValueFormat chosen) {
        boolean binary =
                response != null
                        && response.siblings().stream()
                                .anyMatch(value ->
                                        chosen.fallsBackToHex(value.bytes(), value.contentType()));
        return binary ? ConsoleValueFormat.HEX : chosen;
    }

    /**
     * Proposes a merged value that contains each sibling whole. Only the user knows which repeated
     * parts may go: in "apples, 2" and "plums, 2", none may.
     */
    public String merged(ConsoleValueFormat chosen) {
        ConsoleValueFormat format = mergeFormat(chosen);
        List<SiblingValue> siblings = response == null ? List.of() : response.siblings();
        return siblings.stream()
                .map(sibling -> format.show(sibling.bytes(), sibling.contentType()))
                .distinct()
                .collect(Collectors.joining(format == ConsoleValueFormat.TEXT ? ", " : "\n"));
    }

    /**
     * Returns the content type and expiry that the next Put of the key can keep. They come from the
     * value that this read has found, or else from the form. A deleted or missing key has none.
     */
    public KeptMetadata kept(ConsoleForm form) {
        if (form.reads() && response != null && response.outcome() == RequestOutcome.FOUND) {
            return KeptMetadata.of(response, form.format());
        }
        boolean gone =
                form.deletes()
                        ? good
                        : response != null && response.outcome() == RequestOutcome.NOT_FOUND;
        return gone ? KeptMetadata.NONE : form.kept();
    }

    /** Creates the result of a request that could not be sent or got no valid answer. */
    public static ConsoleResult refused(String sentence, String curl) {
        return new ConsoleResult(false, false, sentence, null, null, Map.of(), curl, List.of());
    }

    static ConsoleResult of(
            ConsoleForm form, ExplainedRequest sent, String curl, ClusterSnapshot cluster) {
        ExplainResponse response = sent.response();
        if (response == null) {
            return refused(sent.why(), curl);
        }
        if (sent.status() == HttpStatus.BAD_REQUEST.value() && deletesUnreadCart(form, cluster)) {
            return refused(
                    "Delete removes only the values that the client has read. Press Get first.",
                    curl);
        }
        ResponseExplanation explanation =
                new ResponseExplainer(form, response, cluster, List.of()).explain();
        String headline = explanation.headline();
        Map<String, List<Row>> rounds = ReplicaRounds.of(form, response, cluster);
        byte[] value = response.valueBase64();
        return new ConsoleResult(
                sent.status() <= HttpStatus.MULTIPLE_CHOICES.value(),
                explanation.mayBeOld(),
                headline,
                response,
                value == null ? null : form.format().show(value, response.contentType()),
                rounds,
                curl,
                ConsoleRequestTrace.of(form, response.place(), rounds, headline));
    }

    private static boolean deletesUnreadCart(ConsoleForm form, ClusterSnapshot cluster) {
        return form.deletes()
                && form.context().isEmpty()
                && cluster.ring().keepsSiblings(form.key().key());
    }
}
