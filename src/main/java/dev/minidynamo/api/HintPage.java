package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * {@code GET /copies/hints}: a page of the hints that a node keeps for one target.
 *
 * @param cursor requests the next page; null on the last one
 */
public record HintPage(List<Entry> hints, @Nullable Integer cursor) {

    public record Entry(byte[] key, CellPreview cell) {}
}
