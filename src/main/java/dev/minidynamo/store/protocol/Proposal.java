package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

/**
 * The content of the hidden key {@code PROPOSAL}: the cell that is to enter a key next.
 *
 * @param ballot the version of the {@link Ballot} in which the cell is proposed
 * @param cell keeps its own version, even if a later ballot proposes it again
 */
public record Proposal(Version ballot, Cell cell) {

    /**
     * Returns the proposal in a cell of the hidden key; null if there is none, or it is cleared.
     */
    public static @Nullable Proposal in(@Nullable Cell stored) {
        if (!(stored instanceof Cell.Live live)) {
            return null;
        }
        try {
            return new Proposal(live.version(), WireReader.read(live.value(), WireReader::cell));
        } catch (MalformedMessageException e) {
            throw new IllegalArgumentException("the cell holds no proposal", e);
        }
    }

    /** Returns the cell for the hidden key. It never expires, even if the proposed value does. */
    public Cell toCell() {
        byte[] value = new WireWriter(cell.valueBytes() + 128).cell(cell).toByteArray();
        return new Cell.Live(ballot, value, Cell.DEFAULT_CONTENT_TYPE, Cell.NEVER);
    }

    /**
     * Returns the cell that clears the proposals up to a ballot. A tombstone wins against a value
     * of the same version, but loses against the proposal of any later ballot.
     */
    public static Cell clearedUpTo(Version ballot) {
        return new Cell.Tombstone(ballot);
    }
}
