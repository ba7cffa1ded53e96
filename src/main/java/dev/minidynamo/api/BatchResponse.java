package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The answer to {@code POST /kv}: one result for each line of the batch, in the order of the lines.
 * If a line has failed, the answer is a problem document, which has the same field {@code results}.
 *
 * @param line the line that is not valid, if the whole batch was refused because of it
 * @param unheard with {@code complete=true}, the members whose writes the reads may have missed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BatchResponse(
        @Nullable List<Result> results, @Nullable Integer line, @Nullable List<String> unheard) {

    /**
     * The result of one line. After a get, it also has the fields of {@link ValueFields}.
     *
     * @param status the status that the single request would have had
     * @param context for a cart, what the header {@code Dynamo-Context} would have been
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Result(
            @Nullable String key,
            @Nullable String keyEncoded,
            int status,
            RequestOutcome outcome,
            @Nullable String detail,
            @Nullable String version,
            @Nullable String context,
            @Nullable String value,
            byte @Nullable [] valueBase64,
            @Nullable String contentType,
            @Nullable Long expiresAtMillis,
            @Nullable List<ValueFields> values) {}
}
