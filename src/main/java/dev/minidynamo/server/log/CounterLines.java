package dev.minidynamo.server.log;

import dev.minidynamo.server.log.OutageSample.Counter;

import org.slf4j.event.Level;

/**
 * Logs the increases of one counter. The first increase is logged at once. If the counter keeps
 * growing, the next line is logged when the counter stops growing, or after a minute at the latest.
 * This keeps a long failure from using up the allowance of the {@link LineLimiter} in its first
 * seconds. It also means that the last line about a failure appears soon after the failure has
 * ended.
 */
final class CounterLines {

    /**
     * The time without an increase after which a counter has stopped growing. It spans two samples.
     */
    private static final long STILL_MILLIS = 1_500;

    private final LogLines lines;
    private final LineLimiter limiter = new LineLimiter();
    private boolean hasLogged;
    private boolean growing;
    private long total;

    /** The increase that has not been logged yet. */
    private long pending;

    private long firstIncreaseMillis;
    private long lastIncreaseMillis;

    CounterLines(LogLines lines) {
        this.lines = lines;
    }

    /**
     * Takes a new sample of the counter, and logs the increase if a line is due.
     *
     * @param recovering whether there was an outage lately; see {@link Counter.Kind#REPAIRS}
     */
    void check(Counter counter, boolean recovering, long nowMillis) {
        long increase = counter.total() - total;
        total = counter.total();
        boolean wasGrowing = growing;
        if (increase > 0 && (counter.kind() != Counter.Kind.REPAIRS || recovering || pending > 0)) {
            firstIncreaseMillis = pending == 0 ? nowMillis : firstIncreaseMillis;
            lastIncreaseMillis = nowMillis;
            pending += increase;
            growing = true;
        } else if (nowMillis - lastIncreaseMillis >= STILL_MILLIS) {
            growing = false;
        }
        boolean due =
                !wasGrowing
                        || !growing
                        || nowMillis - firstIncreaseMillis >= LineLimiter.INTERVAL_MILLIS;
        if (pending > 0 && due && !counter.underWay() && limiter.tryAcquire(nowMillis)) {
            lines.write(
                    counter.kind() == Counter.Kind.FAILURES ? Level.WARN : Level.INFO,
                    "%s: %,d%s%s.",
                    counter.subject(),
                    pending,
                    hasLogged ? " more" : "",
                    coveredTime(nowMillis));
            hasLogged = true;
            pending = 0;
        }
    }

    /**
     * Returns a phrase that says when the pending increase happened, or an empty text if it has
     * only just happened.
     */
    private String coveredTime(long nowMillis) {
        if (nowMillis - firstIncreaseMillis < LogLines.LATE_MILLIS) {
            return "";
        }
        String first = LogLines.duration(nowMillis - firstIncreaseMillis);
        String last = LogLines.duration(nowMillis - lastIncreaseMillis);
        if (lastIncreaseMillis == nowMillis) {
            return ", in the last " + first;
        }
        return ", " + (first.equals(last) ? first : "between " + first + " and " + last) + " ago";
    }
}
