package dev.minidynamo.server.log;

import dev.minidynamo.server.log.OutageSample.Counter;

import org.slf4j.event.Level;

/**
 * Logs the increases of one counter. The first increase is logged at once. If the counter keeps
 * growing, the next line waits until the counter stands still, or for a minute. So a long failure
 * does not use up, in its first seconds, all the lines that the {@link LineLimiter} allows at once.
 * And the last line about the failure is logged soon after the failure has ended.
 */
final class CounterLines {

    /** A counter stands still if two samples in a row find no increase. */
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

    /** Says when the pending increase happened, unless it has just happened. */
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
