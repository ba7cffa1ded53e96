package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

/**
 * The content of the hidden key {@code BALLOT}: one attempt to decide the next cell of a key.
 *
 * @param version orders the attempts. A cell that is first proposed in this attempt gets the same
 *     version
 * @param base the version of the key on which the attempt builds; null if the key had no cell
 */
public record Ballot(Version version, @Nullable Version base) {

    /** Returns the ballot in a cell of the hidden key, or null if there is none. */
    public static @Nullable Ballot in(@Nullable Cell stored) {
        if (!(stored instanceof Cell.Live live)) {
            return null;
        }
        try {
            return new Ballot(
                    live.version(),
                    live.valueBytes() == 0
                            ? null
                            : WireReader.read(live.value(), WireReader::version));
        } catch (MalformedMessageException e) {
            throw new IllegalArgumentException("the cell holds no ballot", e);
        }
    }

    /**
     * Returns the cell for the hidden key. It expires at once, even if its version is in the future
     * because the clocks were ahead, and is removed like a tombstone.
     */
    public Cell toCell(long nowMillis) {
        byte[] value = base == null ? new byte[0] : new WireWriter(48).version(base).toByteArray();
        return new Cell.Live(
                version,
                value,
                Cell.DEFAULT_CONTENT_TYPE,
                Math.min(nowMillis, version.wallMillis()));
    }
}
