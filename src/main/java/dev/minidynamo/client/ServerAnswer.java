package dev.minidynamo.client;

import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.ValueFields;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.coordinator.ValueToWrite;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Objects;

/**
 * The answer of one server.
 *
 * @param inOlderForm whether the server runs an older release, and has got the request without a
 *     parameter that it does not know
 */
public record ServerAnswer(Server server, NodeClient.Response http, boolean inOlderForm) {

    /** About five lines of a terminal. */
    private static final int MAX_REASON_CHARS = 400;

    public int status() {
        return http.status();
    }

    /** Whether a request for a key was carried out: a read may also find no value, or several. */
    public boolean succeeded() {
        return http.ok() || status() == 300 || status() == 404;
    }

    /** Returns the context of a cart, or an empty text. */
    public String context() {
        return Objects.requireNonNullElse(http.header(KeyHeaders.CONTEXT), "");
    }

    /** Returns what a read has found: no value, one, or the several values of a cart. */
    public List<ValueToWrite> values() {
        if (status() == 200) {
            String type = http.header("Content-Type");
            String expires = http.header(KeyHeaders.EXPIRES);
            return new ValueFields(
                            null,
                            http.bytes(),
                            type,
                            expires == null ? null : Long.valueOf(expires),
                            null)
                    .toValues();
        }
        return status() == 300 ? as(ValueFields.class).toValues() : List.of();
    }

    /** Parses the body as JSON; throws a {@link ClientException} if it is something else. */
    <T> T as(Class<T> type) {
        T body = http.as(type);
        if (body == null) {
            throw notANode();
        }
        return body;
    }

    public ClientException notANode() {
        return new ClientException(
                ClientException.Kind.UNREACHABLE, server.name() + " is not a Mini Dynamo node");
    }

    /** Converts an error answer into an exception with its reason. */
    public ClientException refusal() {
        JsonNode problem = http.as(JsonNode.class);
        String title = problem == null ? "" : problem.path("title").asString("");
        String other =
                title.isEmpty() ? ValueTextDecoder.truncate(http.text(), MAX_REASON_CHARS) : title;
        String detail = http.detail();
        return ClientException.ofRefusal(
                server.name(), status(), detail.isEmpty() ? other : detail);
    }
}
