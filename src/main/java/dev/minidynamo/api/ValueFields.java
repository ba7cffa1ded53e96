package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;

import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The values of a key in an answer, in the fields of an export's line. One value is in {@code
 * value} or {@code valueBase64}; several are in {@code values}.
 *
 * @param contentType null for the default type
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ValueFields(
        @Nullable String value,
        byte @Nullable [] valueBase64,
        @Nullable String contentType,
        @Nullable Long expiresAtMillis,
        @Nullable List<ValueFields> values) {

    public static final ValueFields NONE = new ValueFields(null, null, null, null, null);

    /**
     * A longer value is sent as Base64, because as text it would take too much memory while a
     * client parses it.
     */
    private static final int MAX_TEXT_BYTES = 1 << 20;

    public static ValueFields of(List<Cell.Live> values) {
        return switch (values.size()) {
            case 0 -> NONE;
            case 1 -> of(values.getFirst());
            default ->
                    new ValueFields(
                            null, null, null, null, values.stream().map(ValueFields::of).toList());
        };
    }

    private static ValueFields of(Cell.Live cell) {
        String text = plainText(cell.value());
        return new ValueFields(
                text,
                text == null ? cell.value() : null,
                cell.contentType().equals(Cell.DEFAULT_CONTENT_TYPE) ? null : cell.contentType(),
                cell.expiresAtMillis() == Cell.NEVER ? null : (Long) cell.expiresAtMillis(),
                null);
    }

    /**
     * Returns a value as text, or null if it has to be sent as Base64. Values with control
     * characters are sent as Base64 too, because JSON needs six bytes for each such character.
     */
    public static @Nullable String plainText(byte[] value) {
        if (value.length > MAX_TEXT_BYTES) {
            return null;
        }
        for (byte b : value) {
            if (b >= 0 && b < ' ' && b != '\t' && b != '\n' && b != '\r') {
                return null;
            }
        }
        return SiblingValue.text(value);
    }

    /** Returns the values, with their types and expiries. */
    public List<ValueToWrite> toValues() {
        if (values != null) {
            return values.stream().flatMap(one -> one.toValues().stream()).toList();
        }
        byte[] bytes = value == null ? valueBase64 : value.getBytes(StandardCharsets.UTF_8);
        return bytes == null
                ? List.of()
                : List.of(
                        new ValueToWrite(
                                bytes,
                                contentType == null ? Cell.DEFAULT_CONTENT_TYPE : contentType,
                                0,
                                expiresAtMillis == null ? Cell.NEVER : expiresAtMillis));
    }
}
