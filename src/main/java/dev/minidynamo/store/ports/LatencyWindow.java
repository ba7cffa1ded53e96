package dev.minidynamo.store.ports;

import java.util.Arrays;

/**
 * Counts the latencies of the current period and of the full period before it. So percentiles are
 * recent, and are known even directly after {@link #roll} has begun a new period. Latencies are
 * counted in buckets that are at most 1 % wide. HdrHistogram does the same, but the store also runs
 * in browsers, and so uses no library.
 */
public final class LatencyWindow {

    /** Keeps the error of a percentile below 1%. */
    private static final int EXACT_BITS = 8;

    private static final int MAX_BITS = 32; // 2^32 microseconds are 71 minutes
    private static final int HALF = 1 << (EXACT_BITS - 1);
    private static final int BUCKETS = (MAX_BITS - EXACT_BITS + 2) * HALF;

    private int[] running = new int[BUCKETS];
    private int[] last = new int[BUCKETS];
    private long count;

    /** The values of {@link #count} when the current period and the one before it began. */
    private long countBeforeRunning;

    private long countBeforeLast;

    public void record(long nanos) {
        long micros = Math.clamp(nanos / 1_000, 0, (1L << MAX_BITS) - 1);
        int shift = Math.max(0, Long.SIZE - EXACT_BITS - Long.numberOfLeadingZeros(micros));
        running[shift * HALF + (int) (micros >>> shift)]++;
        count++;
    }

    public void roll() {
        int[] empty = last;
        Arrays.fill(empty, 0);
        last = running;
        running = empty;
        countBeforeLast = countBeforeRunning;
        countBeforeRunning = count;
    }

    public long count() {
        return count;
    }

    /**
     * Returns a percentile in microseconds: the duration that {@code percent} percent of the
     * latencies do not exceed. Returns 0 if there are no latencies.
     */
    public long micros(double percent) {
        long all = count - countBeforeLast;
        double wanted = Math.max(1, all * percent / 100);
        long seen = 0;
        for (int i = 0; i < BUCKETS && all > 0; i++) {
            seen += running[i] + last[i];
            if (seen >= wanted) {
                int shift = Math.max(0, i / HALF - 1);
                return ((long) (i - shift * HALF + 1) << shift) - 1;
            }
        }
        return 0;
    }
}
