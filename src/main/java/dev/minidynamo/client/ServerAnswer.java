package dev.minidynamo.client;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.ServerHeader;
import dev.minidynamo.api.ValueFields;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The answer of one server. */
public record ServerAnswer(Server server, NodeClient.Response http) {

    /**
     * The maximum length of a reason that is taken from the text of a body: about five lines of a
     * terminal.
     */
    private static final int MAX_REASON_CHARS = 400;

    /** Finds the reason in a proxy's refusal, which is an HTML page. */
    private static final Pattern PAGE_TITLE = Pattern.compile("<title>([^<]+)</title>");

    public int status() {
        return http.status();
    }

    public boolean ok() {
        return http.ok();
    }

    public @Nullable String header(String name) {
        return http.header(name);
    }

    /**
     * Whether the answer comes from a dashboard. This cannot be seen in the responses for keys,
     * which lack the {@link ServerHeader}.
     */
    public boolean isOfDashboard() {
        return ServerHeader.DASHBOARD.equals(header(ServerHeader.NAME));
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

    /** Whether this is an error after which the write can have been stored all the same (P2). */
    public boolean mayBeStored() {
        RequestOutcome outcome = RequestOutcome.ofWord(json().path("outcome").asString(""));
        return status() >= 500
                ? outcome != RequestOutcome.REJECTED
                : outcome == RequestOutcome.INDETERMINATE;
    }

    /** Whether the condition of a write is false, and none of its attempts can have been stored. */
    public boolean conditionFailed() {
        return status() == 412 && !mayBeStored();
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

    /**
     * Returns this error with the outcome {@code indeterminate}, for a write that one of its
     * attempts may have stored.
     */
    ServerAnswer asIndeterminate(boolean byEarlierAttempt) {
        ObjectNode problem =
                json() instanceof ObjectNode given ? given : JsonMapping.MAPPER.createObjectNode();
        problem.put("outcome", RequestOutcome.INDETERMINATE.word());
        if (byEarlierAttempt) {
            String detail =
                    "an earlier attempt may have been stored"
                            + (status() == 412
                                    ? ", and may itself have made the condition false; read the key"
                                            + " to see whether the write has taken effect"
                                    : "; the last one failed: " + reason());
            problem.put("detail", detail);
            // The pages and explain=true take the reason from the field "why".
            if (problem.has("why")) {
                problem.put("why", detail);
            }
        }
        byte[] body = JsonMapping.MAPPER.writeValueAsBytes(problem);
        return new ServerAnswer(server, new NodeClient.Response(status(), body, http.headers()));
    }

    /** Converts an error answer into an exception with its reason. */
    public ClientException refusal() {
        boolean limitCanRise =
                json().path("maxValueBytes").asInt(Integer.MAX_VALUE) < KeyLimits.MAX_VALUE_BYTES;
        String advice = limitCanRise ? ". To raise it, set max-value-bytes on every node" : "";
        return ClientException.ofRefusal(server.name(), status(), reason() + advice);
    }

    private String reason() {
        String title = json().path("title").asString("");
        Matcher page = PAGE_TITLE.matcher(http.text());
        String text = page.find() ? page.group(1) : http.text();
        String other = title.isEmpty() ? ValueTextDecoder.truncate(text, MAX_REASON_CHARS) : title;
        String detail = http.detail();
        return detail.isEmpty() ? other : detail;
    }
}
