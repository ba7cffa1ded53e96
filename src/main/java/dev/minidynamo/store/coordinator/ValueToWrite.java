package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;

/**
 * A value that a client writes.
 *
 * @param bytes the value, which must not be modified afterwards
 * @param ttlMillis the time after which the value expires; 0 if it does not expire
 */
public record ValueToWrite(byte[] bytes, String contentType, long ttlMillis) {

    /** Returns the cell to store; its time to live begins at the majority's time. */
    Cell.Live cell(Version version, long nowMillis) {
        long expiresAtMillis = ttlMillis == 0 ? Cell.NEVER : nowMillis + ttlMillis;
        return new Cell.Live(version, bytes, contentType, expiresAtMillis);
    }
}
