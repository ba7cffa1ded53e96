package dev.minidynamo.store.storage.index;

import java.util.TreeMap;

/**
 * The number of entries that were written in each second. With these counts, an index need not be
 * searched for its oldest entry.
 */
public final class WritesPerSecond {

    private final TreeMap<Long, Integer> bySecond = new TreeMap<>();

    void count(long writtenMillis, int more) {
        bySecond.merge(writtenMillis / 1000, more, (a, b) -> a + b == 0 ? null : a + b);
    }

    /** Returns the start of the first second with an entry; {@link Long#MAX_VALUE} if none has. */
    long oldestMillis() {
        return bySecond.isEmpty() ? Long.MAX_VALUE : bySecond.firstKey() * 1000;
    }

    /** Returns the approximate memory that these counts take, in bytes. */
    long bytes() {
        return 64L * bySecond.size();
    }
}
