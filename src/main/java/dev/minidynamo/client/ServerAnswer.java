package dev.minidynamo.client;

import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.ValueFields;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.coordinator.ValueToWrite;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The answer of one server.
 *
 * @param inOlderForm whether the server runs an older release, and has got the request without a
 *     parameter that it does not know
 * @param afterDeadline whether the node has answered after the deadline of the request
 */
public record ServerAnswer(
        Server server, NodeClient.Response http, boolean inOlderForm, boolean afterDeadline) {

    /** About five lines of a terminal. */
    private static final int MAX_REASON_CHARS = 400;

    /** A proxy refuses with a page of HTML. */
    private static final Pattern PAGE_TITLE = Pattern.compile("<title>([^<]+)</title>");

    public ServerAnswer(Server server, NodeClient.Response http) {
        this(server, http, false, false);
    }

    public int status() {
        return http.status();
    }

    public boolean ok() {
        return http.ok();
    }

    public @Nullable String header(String name) {
        return http.header(name);
    }

    /** Returns the body as JSON; a body that is not JSON becomes a string. */
    public JsonNode json() {
        JsonNode json = http.as(JsonNode.class);
        return json == null ? StringNode.valueOf(http.text()) : json;
    }

    /** Parses the body as JSON of this type; returns null if it is something else. */
    public <T> @Nullable T as(Class<T> type) {
        return http.as(type);
    }

    /** Whether a request for a key was carried out: a read may also find no value, or several. */
    public boolean succeeded() {
        return http.ok() || status() == 300 || status() == 404;
    }

    /** Whether the answer says that the request was refused, and has changed nothing. */
    public boolean isRejected() {
        return json().path("outcome").asString("").equals(RequestOutcome.REJECTED.word());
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
        ValueFields several = status() == 300 ? as(ValueFields.class) : ValueFields.NONE;
        if (several == null) {
            throw notANode();
        }
        return several.toValues();
    }

    public ClientException notANode() {
        return new ClientException(
                ClientException.Kind.UNREACHABLE, server.name() + " is not a Mini Dynamo node");
    }

    /** Converts an error answer into an exception with its reason. */
    public ClientException refusal() {
        String title = json().path("title").asString("");
        Matcher page = PAGE_TITLE.matcher(http.text());
        String text = page.find() ? page.group(1) : http.text();
        String other = title.isEmpty() ? ValueTextDecoder.truncate(text, MAX_REASON_CHARS) : title;
        String detail = http.detail();
        return ClientException.ofRefusal(
                server.name(), status(), detail.isEmpty() ? other : detail);
    }
}
