package dev.minidynamo.teaching.node;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;

import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayOutputStream;

/** Converts the notes of a node to JSON and back. Their messages keep all their fields. */
public final class ReplayNotesJson {
    /**
     * The size at which a page ends; the reader then asks for the next one. As JSON, all notes of a
     * node can take many times the memory that they take in its buffer.
     */
    public static final int FULL_BYTES = 1 << 20;

    private static final JsonMapper MAPPER =
            JsonMapping.MAPPER
                    .rebuild()
                    .addMixIn(Key.class, Bytes.class)
                    .addMixIn(Membership.class, ReleasedRing.class)
                    .addMixIn(Note.class, Typed.class)
                    .addMixIn(Request.class, Typed.class)
                    .addMixIn(Reply.class, Typed.class)
                    .addMixIn(Cell.class, Typed.class)
                    .build();

    private ReplayNotesJson() {}

    /**
     * Returns a page as JSON. Leaves out the remaining notes once the JSON has reached {@link
     * #FULL_BYTES}.
     */
    public static byte[] write(ReplayNotePage page) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = MAPPER.createGenerator(bytes)) {
            json.writeStartObject()
                    .writeNumberProperty("process", page.process())
                    .writeNumberProperty("nowMicros", page.nowMicros())
                    .writeArrayPropertyStart("entries");
            for (ReplayNotePage.Entry entry : page.entries()) {
                json.writePOJO(entry).flush();
                if (bytes.size() >= FULL_BYTES) {
                    break;
                }
            }
            json.writeEndArray().writeEndObject();
        }
        return bytes.toByteArray();
    }

    /** Reads a page; throws {@code JacksonException} if it is not valid. */
    public static ReplayNotePage read(byte[] json) {
        return MAPPER.readValue(json, ReplayNotePage.class);
    }

    /**
     * A Jackson mix-in that writes the name of a record's class into its JSON, beside its fields.
     */
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    private interface Typed {}

    /**
     * A Jackson mix-in that gives {@code membersFromFile} the JSON name that earlier releases use
     * in their notes.
     */
    private interface ReleasedRing {

        @JsonProperty("ofFiles")
        boolean membersFromFile();
    }

    private abstract static class Bytes {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Key of(byte[] bytes) {
            return Key.of(bytes);
        }

        @JsonValue
        abstract byte[] bytes();
    }
}
