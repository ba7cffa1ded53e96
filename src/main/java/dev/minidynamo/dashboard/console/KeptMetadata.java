package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.dashboard.copies.TrafficKeys;
import dev.minidynamo.store.model.Cell;

import java.util.Objects;

/**
 * The content type and expiry that a Put in a console takes over from the value that a Get has
 * found. The page shows each part as a checkbox.
 *
 * @param type the content type; empty to use the content type of the format that is chosen in the
 *     console
 * @param expiresAtMillis the time of expiry; 0 for none
 */
public record KeptMetadata(String type, long expiresAtMillis) {

    public static final KeptMetadata NONE = new KeptMetadata("", 0);

    /** Returns what the Put after a read can keep. */
    static KeptMetadata of(ExplainResponse read, ConsoleValueFormat format) {
        String type = Objects.requireNonNullElse(read.contentType(), "");
        if (type.equals(TrafficKeys.CONTENT_TYPE)) {
            // With this type, the traffic generator would treat the user's value as its own and
            // overwrite it.
            return NONE;
        }
        byte[] value = read.valueBase64();
        boolean fits = value == null || !format.fallsBackToHex(value, type);
        return new KeptMetadata(
                fits && !type.equals(format.contentType) ? type : "",
                Objects.requireNonNullElse(read.expiresAtMillis(), 0L));
    }

    /** Returns the expiry for a write at this time, or {@link Cell#NEVER}. */
    long expiry(long nowMillis) {
        if (expiresAtMillis == 0) {
            return Cell.NEVER;
        }
        if (expiresAtMillis <= nowMillis) {
            throw new IllegalArgumentException(
                    "The time of expiry has passed, so Put cannot keep it. Nothing was stored.");
        }
        return expiresAtMillis;
    }
}
