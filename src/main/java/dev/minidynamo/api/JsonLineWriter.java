package dev.minidynamo.api;

import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Writes the lines of an export or of a batch, which {@link JsonLineReader} reads. */
public final class JsonLineWriter {

    /**
     * Writes JSON with all characters outside ASCII escaped. Windows PowerShell decodes a program's
     * output by a code page, which would garble such characters.
     */
    private static final JsonFactory ASCII =
            JsonFactory.builder()
                    .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                    .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                    .rootValueSeparator((String) null)
                    .build();

    private final JsonGenerator json;
    private final boolean export;

    private JsonLineWriter(OutputStream out, boolean export) {
        this.json = ASCII.createGenerator(ObjectWriteContext.empty(), out);
        this.export = export;
    }

    /** Returns a writer that writes every value as text if it is valid UTF-8. */
    public static JsonLineWriter ofExport(OutputStream out) {
        return new JsonLineWriter(out, true);
    }

    /** Returns a writer that keeps lines short; see {@link ValueFields#plainText}. */
    public static JsonLineWriter ofBatch(OutputStream out) {
        return new JsonLineWriter(out, false);
    }

    /** Passes a whole line to the stream, but does not flush the stream. */
    public void write(KeyLine line) throws IOException {
        try {
            json.writeStartObject();
            writeFields(line);
            json.writeEndObject();
            json.writeRaw('\n');
            json.flush();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private void writeFields(KeyLine line) {
        String key = SiblingValue.text(line.key());
        if (key == null) {
            json.writeStringProperty("keyEncoded", EncodedKey.encodeForPath(line.key()));
        } else {
            json.writeStringProperty("key", key);
        }
        switch (line.action()) {
            case GET -> json.writeBooleanProperty("get", true);
            case DELETE -> json.writeBooleanProperty("delete", true);
            case PUT -> writeValues(line.values());
        }
        if (!line.context().isEmpty()) {
            json.writeStringProperty("context", line.context());
        }
    }

    private void writeValues(List<ValueToWrite> values) {
        if (values.size() == 1) {
            writeValue(values.getFirst());
            return;
        }
        json.writeArrayPropertyStart("values");
        for (ValueToWrite value : values) {
            json.writeStartObject();
            writeValue(value);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void writeValue(ValueToWrite value) {
        byte[] bytes = value.bytes();
        String text = export ? SiblingValue.text(bytes) : ValueFields.plainText(bytes);
        if (text == null) {
            json.writeBinaryProperty("valueBase64", bytes);
        } else {
            json.writeStringProperty("value", text);
        }
        if (!value.contentType().equals(Cell.DEFAULT_CONTENT_TYPE)) {
            json.writeStringProperty("contentType", value.contentType());
        }
        if (value.expiresAtMillis() != Cell.NEVER) {
            json.writeNumberProperty("expiresAtMillis", value.expiresAtMillis());
        }
    }
}
