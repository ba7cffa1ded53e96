package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * One of the concurrent values (siblings) of a key.
 *
 * @param value the value as text, or null if it is not valid UTF-8 and only in {@code valueBase64}
 * @param writer the replica that accepted the write
 * @param expiresAtMillis null if the value does not expire
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SiblingValue(
        @Nullable String value,
        byte @Nullable [] valueBase64,
        String contentType,
        String version,
        String writer,
        long writtenAtMillis,
        @Nullable Long expiresAtMillis) {

    /** Decodes UTF-8; returns null if the bytes are not valid. */
    public static @Nullable String text(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        // Java decodes an invalid byte as the replacement character, but valid text may contain
        // that character too. Encoding the text again tells the two cases apart.
        boolean valid =
                text.indexOf('\uFFFD') < 0
                        || Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8));
        return valid ? text : null;
    }

    public byte[] bytes() {
        byte[] binary = valueBase64 == null ? new byte[0] : valueBase64;
        return value == null ? binary : value.getBytes(StandardCharsets.UTF_8);
    }
}
