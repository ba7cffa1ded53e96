package dev.minidynamo.api;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.function.BiConsumer;

/** Copies an object or array of JSON without its white space. Numbers keep their digits. */
public final class JsonCopy {

    private static final JsonFactory JSON = new JsonFactory();

    private JsonCopy() {}

    /** Returns a generator of the compact JSON that is stored as a value. */
    public static JsonGenerator newGenerator(OutputStream out) {
        return JSON.createGenerator(ObjectWriteContext.empty(), out);
    }

    /**
     * Copies the value that begins at the parser's token, and leaves the parser at its last token.
     *
     * @param fields gets each text, number and boolean outside of arrays, with a name such as
     *     {@code owner.id}
     * @throws InvalidInputException if the copy is larger than a value can be
     */
    public static byte[] of(JsonParser parser, BiConsumer<String, String> fields) {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        try (JsonGenerator out = newGenerator(copy)) {
            copy(parser, out, copy, "", fields);
        }
        return copy.toByteArray();
    }

    private static void copy(
            JsonParser parser,
            JsonGenerator out,
            ByteArrayOutputStream copy,
            String name,
            BiConsumer<String, String> fields) {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            out.writeStartObject();
            for (String field = parser.nextName(); field != null; field = parser.nextName()) {
                out.writeName(field);
                parser.nextToken();
                copy(parser, out, copy, name.isEmpty() ? field : name + "." + field, fields);
            }
            out.writeEndObject();
        } else if (token == JsonToken.START_ARRAY) {
            out.writeStartArray();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                copy(parser, out, copy, "", (_, _) -> {});
            }
            out.writeEndArray();
        } else if (token.isNumeric()) {
            out.writeNumber(parser.getString());
        } else {
            out.copyCurrentEvent(parser);
        }
        if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
            fields.accept(name, parser.getString());
        }
        if (copy.size() > KeyLimits.MAX_VALUE_BYTES) {
            throw JsonLineReader.tooLarge();
        }
    }
}
