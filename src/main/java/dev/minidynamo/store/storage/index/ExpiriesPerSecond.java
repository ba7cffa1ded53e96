package dev.minidynamo.store.storage.index;

import java.util.TreeMap;

/**
 * The number and size of the values that expire in each second. With these counts, the index need
 * not be searched to find out how many values have expired.
 *
 * <p>The time may go back, for example when a node learns that its clock was ahead. So the counts
 * of the last hour are kept too.
 */
final class ExpiriesPerSecond {

    /** The counts stay exact if the clock goes back by up to an hour. */
    private static final long KEPT_SECONDS = 3_600;

    /** An estimate of the memory for one entry of the map. */
    private static final long SECOND_BYTES = 88;

    private final TreeMap<Long, EntryTotals> bySecond = new TreeMap<>();
    private long now;
    private EntryTotals passed = EntryTotals.NONE;

    /** Adds a value, or subtracts it if {@code sign} is -1. */
    void count(long atMillis, EntryTotals value, int sign) {
        long second = atMillis / 1000;
        if (second < now) {
            passed = passed.plus(value, sign);
        }
        if (second >= now - KEPT_SECONDS) {
            EntryTotals sum = bySecond.getOrDefault(second, EntryTotals.NONE).plus(value, sign);
            bySecond.compute(second, (_, _) -> sum.entries() == 0 ? null : sum);
        }
    }

    /**
     * Returns the approximate memory that these counts take, in bytes. It is large if the values
     * expire in many different seconds.
     */
    long bytes() {
        return SECOND_BYTES * bySecond.size();
    }

    EntryTotals passed(long nowMillis) {
        long next = nowMillis / 1000;
        for (EntryTotals second :
                bySecond.subMap(Math.min(now, next), Math.max(now, next)).values()) {
            passed = passed.plus(second, next > now ? 1 : -1);
        }
        now = next;
        bySecond.headMap(now - KEPT_SECONDS).clear();
        return passed;
    }
}
