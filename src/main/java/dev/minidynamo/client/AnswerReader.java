package dev.minidynamo.client;

import dev.minidynamo.api.BatchResponse;
import dev.minidynamo.api.KeyApiDescription;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.ValueFields;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the answers that an import or export gets, token by token. In a process that lives for
 * seconds, Jackson's data binding would take a third of the processor time.
 *
 * <p>Each method returns null if the body is something else. Unknown fields are skipped.
 */
public final class AnswerReader {
    private static final JsonFactory JSON = new JsonFactory();

    private static final Pattern CURSOR = Pattern.compile("],\"cursor\":\"([^\"\\\\]+)\"");

    /**
     * How many bytes at the end of a page are searched for its cursor. They are enough for the
     * cursor of the longest key, and for the names of some members in the field {@code unheard}.
     */
    private static final int MAX_END_BYTES = 4096;

    private final JsonParser parser;

    private AnswerReader(JsonParser parser) {
        this.parser = parser;
    }

    public static @Nullable KeyPage page(byte[] body) {
        return read(body, AnswerReader::page);
    }

    /**
     * Returns the cursor of a page without parsing the keys. Returns null unless the cursor
     * directly follows the keys, as a node writes it. No key or value can match the pattern by
     * accident, because their quotes are escaped.
     */
    public static @Nullable String cursorAtEnd(byte[] body) {
        int from = Math.max(0, body.length - MAX_END_BYTES);
        Matcher cursor =
                CURSOR.matcher(
                        new String(body, from, body.length - from, StandardCharsets.ISO_8859_1));
        return cursor.find() ? cursor.group(1) : null;
    }

    /** Parses the answer to a batch, but skips the keys, versions and values in its results. */
    public static @Nullable BatchResponse batch(byte[] body) {
        return read(body, AnswerReader::batch);
    }

    /** Returns the field {@code siblings} of a {@link KeyApiDescription}. */
    static @Nullable List<String> cartPrefixes(byte[] body) {
        return read(body, AnswerReader::cartPrefixes);
    }

    private static <T> @Nullable T read(byte[] body, Function<AnswerReader, @Nullable T> root) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body)) {
            T answer =
                    parser.nextToken() == JsonToken.START_OBJECT
                            ? root.apply(new AnswerReader(parser))
                            : null;
            return answer != null && parser.nextToken() == null ? answer : null;
        } catch (JacksonException e) {
            return null;
        }
    }

    private @Nullable KeyPage page() {
        List<KeyPage.Entry> keys = null;
        String cursor = null;
        List<String> unheard = null;
        for (String name = nextField(); name != null; name = nextField()) {
            switch (name) {
                case "keys" -> keys = list(JsonToken.START_OBJECT, this::entry);
                case "cursor" -> cursor = text();
                case "unheard" -> unheard = list(JsonToken.VALUE_STRING, this::text);
                default -> parser.skipChildren();
            }
        }
        return keys == null ? null : new KeyPage(keys, cursor, unheard);
    }

    /** Reads an entry of a page, or one of its {@code values}, which has no key. */
    private KeyPage.Entry entry() {
        String key = "";
        String keyEncoded = "";
        String version = "";
        long valueBytes = 0;
        long writtenAtMillis = 0;
        String value = null;
        byte[] valueBase64 = null;
        String contentType = null;
        Long expiresAtMillis = null;
        List<ValueFields> values = null;
        for (String name = nextField(); name != null; name = nextField()) {
            switch (name) {
                case "key" -> key = text();
                case "keyEncoded" -> keyEncoded = text();
                case "version" -> version = text();
                case "valueBytes" -> valueBytes = parser.getLongValue();
                case "writtenAtMillis" -> writtenAtMillis = parser.getLongValue();
                case "value" -> value = text();
                case "valueBase64" -> valueBase64 = parser.getBinaryValue();
                case "contentType" -> contentType = text();
                case "expiresAtMillis" -> expiresAtMillis = parser.getLongValue();
                case "values" -> values = list(JsonToken.START_OBJECT, () -> entry().valueFields());
                default -> parser.skipChildren();
            }
        }
        return new KeyPage.Entry(
                key,
                keyEncoded,
                version,
                valueBytes,
                writtenAtMillis,
                value,
                valueBase64,
                contentType,
                expiresAtMillis,
                values);
    }

    private BatchResponse batch() {
        List<BatchResponse.Result> results = null;
        Integer line = null;
        List<String> unheard = null;
        for (String name = nextField(); name != null; name = nextField()) {
            switch (name) {
                case "results" -> results = list(JsonToken.START_OBJECT, this::result);
                case "line" -> line = parser.getIntValue();
                case "unheard" -> unheard = list(JsonToken.VALUE_STRING, this::text);
                default -> parser.skipChildren();
            }
        }
        return new BatchResponse(results, line, unheard);
    }

    private BatchResponse.Result result() {
        int status = 0;
        RequestOutcome outcome = RequestOutcome.UNKNOWN;
        String detail = null;
        String context = null;
        for (String name = nextField(); name != null; name = nextField()) {
            switch (name) {
                case "status" -> status = parser.getIntValue();
                case "outcome" -> outcome = RequestOutcome.ofWord(text());
                case "detail" -> detail = text();
                case "context" -> context = text();
                default -> parser.skipChildren();
            }
        }
        return new BatchResponse.Result(
                null, null, status, outcome, detail, null, context, null, null, null, null, null);
    }

    private @Nullable List<String> cartPrefixes() {
        List<String> prefixes = null;
        for (String name = nextField(); name != null; name = nextField()) {
            if (name.equals("siblings")) {
                prefixes = list(JsonToken.VALUE_STRING, this::text);
            } else {
                parser.skipChildren();
            }
        }
        return prefixes;
    }

    /**
     * Moves to the next field of the current object, skipping fields whose value is null. Returns
     * the field's name, or null at the end of the object.
     */
    private @Nullable String nextField() {
        String name = parser.nextName();
        while (name != null && parser.nextToken() == JsonToken.VALUE_NULL) {
            name = parser.nextName();
        }
        return name;
    }

    private <T> List<T> list(JsonToken elementStart, Supplier<T> element) {
        require(JsonToken.START_ARRAY);
        List<T> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            require(elementStart);
            list.add(element.get());
        }
        return list;
    }

    private String text() {
        require(JsonToken.VALUE_STRING);
        return parser.getString();
    }

    private void require(JsonToken token) {
        if (parser.currentToken() != token) {
            throw new StreamReadException(parser, "expected " + token);
        }
    }
}
