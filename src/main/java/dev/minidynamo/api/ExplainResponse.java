package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The answer to a request with {@code explain=true}: what each replica did.
 *
 * @param detail the reason if the node refused the request without asking a replica; most of the
 *     other fields are then missing
 * @param waitedMicros how long other writers of the key have delayed a conditional write, if at all
 * @param why what has decided the request, in the words of {@link CauseText}
 * @param hinted the primaries for which a hint was stored
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ExplainResponse(
        @Nullable String detail,
        @JsonUnwrapped KeyPlacement place,
        String mode,
        int required,
        @Nullable String consistency,
        long latencyMicros,
        @Nullable Long waitedMicros,
        @Nullable RequestOutcome outcome,
        @Nullable String why,
        @Nullable Integer acknowledged,
        @Nullable String contentType,
        @Nullable Long valueBytes,
        byte @Nullable [] valueBase64,
        @Nullable Long expiresAtMillis,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SiblingValue> siblings,
        @Nullable String context,
        @Nullable String version,
        @Nullable String writer,
        @Nullable Long writtenAtMillis,
        List<Replica> replicas,
        List<Round> rounds,
        List<String> hinted,
        List<String> repaired) {

    @SuppressWarnings("NullAway") // Jackson passes null for a missing list
    public ExplainResponse {
        siblings = siblings == null ? List.of() : siblings;
        replicas = replicas == null ? List.of() : replicas;
        hinted = hinted == null ? List.of() : hinted;
        rounds = rounds == null ? List.of(new Round("", null, 0, replicas)) : rounds;
    }

    /** Returns the node's sentences about the request, or an empty text if it has given none. */
    public String reason() {
        String reason = why == null ? detail : why;
        if (reason == null) {
            return "";
        }
        return reason.endsWith(".") ? reason : reason + ".";
    }

    /**
     * One round of requests. In the round {@code ask}, replicas return what they store, or an owner
     * adds the write to its siblings. In the round {@code store}, replicas store the resulting
     * cell.
     *
     * @param subject in a conditional write, what the round was about: {@code key}, {@code ballot}
     *     or {@code proposal}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Round(
            String round, @Nullable String subject, int required, List<Replica> replicas) {}

    /**
     * The answer of one node. {@code standsFor} is the primary that the node replaced as a
     * fallback, or null.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Replica(
            String node,
            @Nullable String standsFor,
            String answer,
            @Nullable String version,
            long elapsedMicros,
            @Nullable String detail) {

        public Kind kind() {
            return Kind.ofWord(answer);
        }
    }
}
