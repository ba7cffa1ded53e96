package dev.minidynamo.store.storage;

import java.util.TreeMap;

/**
 * The number of values that expire in each second. With these counts, the index need not be
 * searched to find out how many values have expired.
 *
 * <p>The time may go back, for example when a node learns that its clock was ahead. So the counts
 * of the last hour are kept too.
 */
final class ExpiriesPerSecond {

    /** The counts stay exact if the clock goes back by up to an hour. */
    private static final long KEPT_SECONDS = 3_600;

    private final TreeMap<Long, Long> bySecond = new TreeMap<>();
    private long now;
    private long passed;

    void count(long atMillis, long more) {
        long second = atMillis / 1000;
        passed += second < now ? more : 0;
        if (second >= now - KEPT_SECONDS) {
            bySecond.merge(second, more, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    /**
     * Returns the approximate memory that these counts take, in bytes. It is large if the values
     * expire in many different seconds.
     */
    long bytes() {
        return 64L * bySecond.size();
    }

    long passed(long nowMillis) {
        long next = nowMillis / 1000;
        passed += next >= now ? between(now, next) : -between(next, now);
        now = next;
        bySecond.headMap(now - KEPT_SECONDS).clear();
        return passed;
    }

    private long between(long from, long to) {
        return bySecond.subMap(from, to).values().stream().mapToLong(Long::longValue).sum();
    }
}
