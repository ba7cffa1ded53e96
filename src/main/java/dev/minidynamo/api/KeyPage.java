package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;

import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * {@code GET /kv?prefix=}: a page of keys, and the cursor of the next page, if any.
 *
 * @param unheard with {@code complete=true}, the members whose writes may be missing
 */
public record KeyPage(
        List<Entry> keys,
        @Nullable String cursor,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> unheard) {

    /**
     * One key, as text for display and percent-encoded for requests. With {@code values=true}, it
     * also has the fields of {@link ValueFields}.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String key,
            String keyEncoded,
            String version,
            long valueBytes,
            long writtenAtMillis,
            @Nullable String value,
            byte @Nullable [] valueBase64,
            @Nullable String contentType,
            @Nullable Long expiresAtMillis,
            @Nullable List<ValueFields> values) {

        public static Entry of(Reply.PageEntry entry, ValueFields value) {
            return new Entry(
                    entry.key().toString(),
                    EncodedKey.encodeForPath(entry.key().bytes()),
                    entry.version().toString(),
                    entry.valueBytes(),
                    entry.version().wallMillis(),
                    value.value(),
                    value.valueBase64(),
                    value.contentType(),
                    value.expiresAtMillis(),
                    value.values());
        }

        public byte[] keyBytes() {
            return EncodedKey.decode(keyEncoded);
        }

        /** Returns the key's values; none if the page does not have them. */
        public List<ValueToWrite> toValues() {
            return valueFields().toValues();
        }

        public ValueFields valueFields() {
            return new ValueFields(value, valueBase64, contentType, expiresAtMillis, values);
        }
    }
}
