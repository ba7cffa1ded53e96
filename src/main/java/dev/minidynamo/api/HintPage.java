package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * {@code GET /copies/hints}: a page of the hints that a node keeps for one target.
 *
 * @param cursor requests the next page; null on the last one
 */
public record HintPage(List<Entry> hints, @Nullable Integer cursor) {

    /**
     * One hint.
     *
     * @param role "ballot" or "proposal" if the key is hidden; otherwise null
     */
    public record Entry(
            byte[] key,
            CellPreview cell,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String role) {

        public static Entry of(Key key, CellPreview cell) {
            HiddenKey role = HiddenKey.roleOf(key);
            return new Entry(key.bytes(), cell, role == null ? null : role.word());
        }
    }
}
