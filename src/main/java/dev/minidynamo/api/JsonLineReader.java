package dev.minidynamo.api;

import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads and checks the lines of an export or of a batch. Also accepts the forms into which other
 * programs convert such lines: UTF-16 (PowerShell), JSON arrays, and objects that span several
 * lines.
 */
public final class JsonLineReader implements KeySource {

    /**
     * The earliest expiry that is accepted, a time in September 2001. A smaller number is probably
     * a time in seconds, or is meant as "never".
     */
    private static final long MIN_EXPIRY_MILLIS = 1_000_000_000_000L;

    /**
     * The maximum length of a JSON string: enough for the largest value as Base64, with line
     * breaks.
     */
    private static final int MAX_TEXT_CHARS = KeyLimits.MAX_VALUE_BYTES * 3 / 2;

    private static final Pattern CONTROL_CHARACTER =
            Pattern.compile("\\(CTRL-CHAR, code (\\d+)\\)");

    /**
     * The maximum number of values in a line: several times what a cart can hold after a network
     * split.
     */
    private static final int MAX_VALUES = 10_000;

    /**
     * The maximum total size of the values in a line: twice the size of the largest value. This
     * leaves room for a whole cart, which has at most 8 MiB.
     */
    private static final long MAX_LINE_BYTES = 2L * KeyLimits.MAX_VALUE_BYTES;

    private static final JsonFactory JSON =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxStringLength(MAX_TEXT_CHARS).build())
                    .build();

    private static final Pattern ENCODED = Pattern.compile("(?:[A-Za-z0-9._~-]|%\\p{XDigit}{2})++");

    private static final String EXAMPLE =
            "each line must be an object such as {\"key\":\"a\",\"value\":\"1\"}, without a comma"
                    + " at the end.";

    /** The fields of an export's line. */
    public static final Set<String> EXPORT_FIELDS =
            Set.of(
                    "key",
                    "keyEncoded",
                    "value",
                    "valueBase64",
                    "contentType",
                    "expiresAtMillis",
                    "values");

    private final InputStream in;
    private final boolean batch;
    private final long nowMillis;
    private @Nullable JsonParser opened;
    private boolean inArray;
    private int line = 1;

    private JsonLineReader(InputStream in, boolean batch, long nowMillis) {
        this.nowMillis = nowMillis;
        this.in = in;
        this.batch = batch;
    }

    /** Returns a reader of lines that store values. */
    public static JsonLineReader ofExport(InputStream in) {
        return new JsonLineReader(in, false, System.currentTimeMillis());
    }

    /**
     * Returns a reader that also knows the fields {@code get}, {@code delete}, {@code context} and
     * {@code ttl}.
     */
    public static JsonLineReader ofBatch(InputStream in, long nowMillis) {
        return new JsonLineReader(in, true, nowMillis);
    }

    @Override
    public int line() {
        return line;
    }

    @Override
    public @Nullable KeyLine next() throws IOException {
        boolean inLine = false;
        try {
            JsonParser parser =
                    opened == null ? JSON.createParser(ObjectReadContext.empty(), in) : opened;
            opened = parser;
            JsonToken token = parser.nextToken();
            while (token == (inArray ? JsonToken.END_ARRAY : JsonToken.START_ARRAY)) {
                inArray = !inArray;
                token = parser.nextToken();
            }
            if (token == null) {
                return null;
            }
            line = parser.currentTokenLocation().getLineNr();
            inLine = true;
            return read(parser, /* nested= */ false).toLine(batch);
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (StreamConstraintsException e) {
            throw new InvalidInputException(sentenceOf(e));
        } catch (JacksonException e) {
            line = inLine || e.getLocation() == null ? line : e.getLocation().getLineNr();
            String reason = reasonOf(e);
            if (!inLine && reason.contains("'INCOMPLETE'")) {
                throw new InvalidInputException("the export that wrote this file broke off here.");
            }
            throw new InvalidInputException(inLine ? sentenceOf(e) : reason + "; " + EXAMPLE);
        }
    }

    /** Says why the parser has stopped: which of its limits is reached, or what is invalid. */
    public static String sentenceOf(JacksonException stopped) {
        if (!(stopped instanceof StreamConstraintsException)) {
            return "invalid JSON: " + reasonOf(stopped) + ".";
        }
        // The library names the limit only in its message.
        String limit = stopped.getOriginalMessage();
        StreamReadConstraints limits = JSON.streamReadConstraints();
        if (limit.contains("NestingDepth")) {
            return "the JSON is nested more than " + limits.getMaxNestingDepth() + " levels deep.";
        }
        if (limit.contains("NumberLength")) {
            return "a number has more than "
                    + limits.getMaxNumberLength()
                    + " digits; write it as a text.";
        }
        return limit.contains("NameLength")
                ? "the name of a field has more than " + limits.getMaxNameLength() + " characters."
                : tooLarge().sentence();
    }

    /**
     * Returns the parser's error message in a shorter form. It omits the part after the colon,
     * which lists all tokens that JSON allows at this place, and names control characters in words.
     */
    public static String reasonOf(JacksonException invalid) {
        String reason = invalid.getOriginalMessage().split(": ", 2)[0];
        return CONTROL_CHARACTER
                .matcher(reason)
                .replaceAll(character ->
                        switch (character.group(1)) {
                            case "9" -> "a tab";
                            case "10", "13" -> "a line break";
                            default -> "the invisible character $1";
                        });
    }

    static InvalidInputException tooLarge() {
        return new InvalidInputException(
                "the entry is too large; a value has at most "
                        + KeyLimits.MAX_VALUE_BYTES
                        + " bytes.");
    }

    /** The fields of a line, or of one of its {@code values}. */
    private static final class Fields {

        @Nullable String key;
        @Nullable String keyEncoded;
        byte @Nullable [] bytes;
        @Nullable String contentType;
        long expiresAtMillis = Cell.NEVER;
        long ttlMillis;
        @Nullable List<ValueToWrite> values;
        String context = "";
        boolean json;
        boolean get;
        boolean delete;

        void setBytes(byte[] value) {
            if (bytes != null) {
                throw needsValue();
            }
            bytes = value;
        }

        ValueToWrite toValue() {
            if (bytes == null) {
                throw needsValue();
            }
            boolean typed = contentType != null && !contentType.isBlank();
            String usual = json ? "application/json" : Cell.DEFAULT_CONTENT_TYPE;
            String type = typed ? String.valueOf(contentType).strip() : usual;
            if (typed && !KeyLimits.isContentType(type)) {
                throw new InvalidInputException(
                        "\"contentType\" must be at most 255 characters of printable ASCII.");
            }
            return new ValueToWrite(bytes, type, ttlMillis, expiresAtMillis);
        }

        /** Gives the line's time to live to one of its values, unless that has its own expiry. */
        private ValueToWrite withTtl(ValueToWrite value) {
            return value.ttlMillis() == 0 && value.expiresAtMillis() == Cell.NEVER
                    ? new ValueToWrite(value.bytes(), value.contentType(), ttlMillis)
                    : value;
        }

        KeyLine toLine(boolean batch) {
            byte[] name = keyBytes();
            if (values != null && values.isEmpty() && (bytes != null || get || delete)) {
                // Generated clients send an empty list if the field "values" is not set.
                values = null;
            }
            boolean stores = bytes != null || values != null;
            if ((get && delete) || ((get || delete) && stores) || (get && !context.isEmpty())) {
                throw new InvalidInputException(
                        "a line can only store, delete or get its key, and a get has no context.");
            }
            if ((get || delete) && ttlMillis != 0) {
                throw new InvalidInputException("only a line that stores a value has a \"ttl\".");
            }
            if (get || delete) {
                return (get ? KeyLine.get(name) : KeyLine.delete(name)).replacing(context);
            }
            if (values != null && (bytes != null || (batch && values.isEmpty()))) {
                throw needsValue();
            }
            List<ValueToWrite> all =
                    values == null
                            ? List.of(toValue())
                            : values.stream().map(this::withTtl).toList();
            return new KeyLine(KeyLine.Action.PUT, name, all, context);
        }

        private byte[] keyBytes() {
            if (key != null && keyEncoded == null) {
                return checkedKey(utf8(key));
            }
            if (key == null && keyEncoded != null && ENCODED.matcher(keyEncoded).matches()) {
                return checkedKey(EncodedKey.decode(keyEncoded));
            }
            throw new InvalidInputException(
                    "a line needs a \"key\", or a \"keyEncoded\" that is percent-encoded.");
        }

        private static InvalidInputException needsValue() {
            return new InvalidInputException(
                    "a line needs a \"value\", a \"valueBase64\" or \"values\".");
        }
    }

    /** Returns a key; throws an {@link InvalidInputException} if it is empty or too long. */
    public static byte[] checkedKey(byte[] key) {
        if (key.length == 0 || key.length > Key.MAX_BYTES) {
            throw new InvalidInputException(
                    "the key has " + key.length + " bytes; it must have 1 to 1,024.");
        }
        return key;
    }

    private Fields read(JsonParser parser, boolean nested) {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw new InvalidInputException(
                    nested ? "\"values\" is not a list of values." : EXAMPLE);
        }
        Fields fields = new Fields();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            if (parser.nextToken() != JsonToken.VALUE_NULL) {
                readField(parser, name, fields, nested);
            }
        }
        if (fields.ttlMillis != 0 && fields.expiresAtMillis != Cell.NEVER) {
            throw new InvalidInputException("\"ttl\" and \"expiresAtMillis\" exclude each other.");
        }
        return fields;
    }

    private void readField(JsonParser parser, String name, Fields fields, boolean nested) {
        switch (name) {
            case "key" -> fields.key = text(parser, name);
            case "keyEncoded" -> fields.keyEncoded = text(parser, name);
            case "value" -> {
                fields.json = parser.currentToken().isStructStart();
                fields.setBytes(
                        fields.json ? JsonCopy.of(parser, (_, _) -> {}) : utf8(parser.getString()));
            }
            case "valueBase64" -> fields.setBytes(base64(parser));
            case "contentType" -> fields.contentType = text(parser, name);
            case "expiresAtMillis" -> fields.expiresAtMillis = expiry(parser);
            case String list when list.equals("values") && !nested ->
                    fields.values = values(parser);
            case String ttl when ttl.equals("ttl") && batch -> fields.ttlMillis = ttlMillis(parser);
            case String get when get.equals("get") && batch -> fields.get = flag(parser, name);
            case String delete when delete.equals("delete") && batch ->
                    fields.delete = flag(parser, name);
            case String context when context.equals("context") && batch ->
                    fields.context = text(parser, name);
            default ->
                    throw new InvalidInputException(
                            "the field \""
                                    + ValueTextDecoder.truncate(name, 100)
                                    + "\" is unknown.");
        }
    }

    private List<ValueToWrite> values(JsonParser parser) {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            throw new InvalidInputException("\"values\" is not a list of values.");
        }
        List<ValueToWrite> values = new ArrayList<>();
        long bytes = 0;
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            values.add(read(parser, /* nested= */ true).toValue());
            bytes += values.getLast().bytes().length;
            if (values.size() > MAX_VALUES || bytes > MAX_LINE_BYTES) {
                throw new InvalidInputException("\"values\" has more than any cart can hold.");
            }
        }
        return values;
    }

    /** Returns a string, or a number or boolean as it is written. */
    private static String text(JsonParser parser, String field) {
        if (!parser.currentToken().isScalarValue()) {
            throw new InvalidInputException("\"" + field + "\" is not a text.");
        }
        return parser.getString();
    }

    private static boolean flag(JsonParser parser, String field) {
        if (!parser.currentToken().isBoolean()) {
            throw new InvalidInputException("\"" + field + "\" is not true or false.");
        }
        return parser.currentToken() == JsonToken.VALUE_TRUE;
    }

    /** Reads Base64 in the standard and the URL-safe alphabet, with or without padding. */
    private static byte[] base64(JsonParser parser) {
        String urlSafe = text(parser, "valueBase64").replace('+', '-').replace('/', '_');
        try {
            return Base64.getUrlDecoder().decode(StringUtils.trimAllWhitespace(urlSafe));
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("\"valueBase64\" is not Base64.");
        }
    }

    private static long ttlMillis(JsonParser parser) {
        try {
            long seconds = Long.parseLong(parser.getString());
            if (seconds >= 1 && seconds <= KeyLimits.MAX_TTL_SECONDS) {
                return seconds * 1000;
            }
        } catch (NumberFormatException e) {
            // The exception below reports the invalid number.
        }
        throw new InvalidInputException(
                "\"ttl\" must be a whole number of seconds from 1 to "
                        + KeyLimits.MAX_TTL_SECONDS
                        + ".");
    }

    private long expiry(JsonParser parser) {
        long millis;
        try {
            boolean fraction = parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT;
            millis = fraction ? (long) parser.getDoubleValue() : Long.parseLong(parser.getString());
        } catch (NumberFormatException e) {
            throw new InvalidInputException(
                    "\"expiresAtMillis\" is not a time in milliseconds since 1970.");
        }
        if (millis < MIN_EXPIRY_MILLIS) {
            throw new InvalidInputException(
                    ("\"expiresAtMillis\" is %d, which is before 2001. It counts milliseconds"
                                    + " since 1970, not seconds; leave it out if the value does"
                                    + " not expire.")
                            .formatted(millis));
        }
        if (millis - nowMillis > KeyLimits.MAX_TTL_SECONDS * 1000) {
            throw new InvalidInputException("\"expiresAtMillis\" is more than ten years from now.");
        }
        return millis;
    }

    /**
     * Encodes a text. Refuses unpaired surrogates, which Java would replace with question marks.
     */
    public static byte[] utf8(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))
                    && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
                throw new InvalidInputException(
                        "a text contains an unpaired surrogate, such as \\ud83d.");
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
