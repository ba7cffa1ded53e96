package dev.minidynamo.server.kv;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.ContextCodec;
import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import org.eclipse.jetty.http.DateGenerator;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Converts the concurrent values of a key to HTTP answers, and reads and writes the context: the
 * versions that a client has read (Dynamo §4.1).
 */
public final class SiblingResponses {

    private static final String MULTIPART = "multipart/mixed";

    /**
     * The type of the JSON with several values. Spring's clients take a 300 for a success, and bind
     * every body of the type {@code application/json} or {@code +json} to the application's class.
     * A cart would then look empty. With this type, they throw an exception instead.
     */
    private static final String SIBLINGS = "application/vnd.minidynamo.siblings";

    private SiblingResponses() {}

    /**
     * Returns the versions that the client has read, or null if it sent no context. Throws 400 if
     * the context is not valid or belongs to another key.
     */
    static @Nullable Siblings contextOf(@Nullable String text, Key key) {
        if (text == null || text.isBlank()) {
            return null;
        }
        try {
            return ContextCodec.decode(key, text);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(
                    KeyHeaders.CONTEXT
                            + " "
                            + e.getMessage()
                            + "; send the one from a read of this key");
        }
    }

    /**
     * Returns a 300 response with all values of the key. The body is JSON unless the client accepts
     * {@code multipart/mixed}; in that format, each value is one part, with its bytes unchanged.
     */
    static BufferedResponse multipleChoices(ReadOutcome.Several several, HttpFields headers) {
        String accepted = headers.get("Accept");
        BufferedResponse response = new BufferedResponse(300);
        if (accepted != null && accepted.contains(MULTIPART)) {
            String boundary = UUID.randomUUID().toString();
            return response.body(
                    MULTIPART + "; boundary=" + boundary, parts(several.alive(), boundary));
        }
        // A browser shows no body of a type that it does not know.
        return response.body(
                RawRequest.isFromBrowser(headers.get(HttpHeader.ACCEPT))
                        ? "application/json"
                        : SIBLINGS,
                JsonMapping.MAPPER.writeValueAsBytes(Map.of("values", json(several.alive()))));
    }

    public static List<SiblingValue> json(List<Cell.Live> values) {
        return values.stream().map(SiblingResponses::json).toList();
    }

    private static SiblingValue json(Cell.Live value) {
        String text = SiblingValue.text(value.value());
        return new SiblingValue(
                text,
                text == null ? value.value() : null,
                value.contentType(),
                value.version().toString(),
                value.version().writer().value(),
                value.version().wallMillis(),
                expiry(value));
    }

    /** Returns the time at which a value expires, or null if it does not. */
    static @Nullable Long expiry(Cell.Live value) {
        return value.expiresAtMillis() == Cell.NEVER ? null : (Long) value.expiresAtMillis();
    }

    private static byte[] parts(List<Cell.Live> values, String boundary) {
        // Each character of this text stands for one byte of the body.
        StringBuilder text = new StringBuilder();
        for (Cell.Live value : values) {
            text.append("--" + boundary + "\r\nContent-Type: " + value.contentType())
                    .append(
                            "\r\nETag: "
                                    + KeyResponses.etag(value.version())
                                    + "\r\nLast-Modified: ")
                    .append(DateGenerator.formatDate(value.version().wallMillis()) + "\r\n\r\n")
                    .append(new String(value.value(), StandardCharsets.ISO_8859_1) + "\r\n");
        }
        return (text + "--" + boundary + "--\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }
}
