package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;

/**
 * A value that a client writes.
 *
 * @param bytes the value, which must not be modified afterwards
 * @param ttlMillis the time after which the value expires; 0 if it does not expire
 * @param expiresAtMillis the time at which the value expires, instead of a time to live; or {@link
 *     Cell#NEVER}
 */
public record ValueToWrite(byte[] bytes, String contentType, long ttlMillis, long expiresAtMillis) {

    public ValueToWrite(byte[] bytes, String contentType, long ttlMillis) {
        this(bytes, contentType, ttlMillis, Cell.NEVER);
    }

    /** Returns the cell to store; its time to live begins at the majority's time. */
    public Cell.Live cell(Version version, long nowMillis) {
        return new Cell.Live(version, bytes, contentType, expiry(nowMillis));
    }

    private long expiry(long nowMillis) {
        if (expiresAtMillis != Cell.NEVER) {
            // An expiry in the past is moved to just after the present. The grace period of an
            // expired value begins at its expiry, so the value could otherwise be removed too
            // early.
            return Math.max(expiresAtMillis, nowMillis + 1);
        }
        return ttlMillis == 0 ? Cell.NEVER : nowMillis + ttlMillis;
    }
}
