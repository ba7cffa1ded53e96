package dev.minidynamo.server.log;

import dev.minidynamo.server.log.OutageSample.Hints;
import dev.minidynamo.store.hints.EndedHints;

import org.slf4j.event.Level;

import java.util.Locale;

/**
 * Logs how many hints this node keeps for one peer, and how they have ended.
 *
 * <p>While the number of hints changes, the pause before the next line doubles with each line. So a
 * demonstration soon shows the right number, and an outage of a day has only a few dozen lines.
 */
final class HintLines {
    private static final long FIRST_PAUSE_MILLIS = 3_000;
    private static final long MAX_PAUSE_MILLIS = 3_600_000;

    private final LogLines lines;
    private final LineLimiter limiter = new LineLimiter();

    /** The number of hints that the last line reported; 0 if it reported that no hints are left. */
    private long loggedCount;

    private long loggedMillis;
    private long pauseMillis;

    /**
     * Whether the line "No hints … are left" still has to be logged. It becomes due when hints are
     * kept, or end, during an outage.
     */
    private boolean endIsDue;

    /**
     * The ended hints that the next line leaves out: they have been logged already, or they ended
     * while there was no outage.
     */
    private EndedHints settled = EndedHints.NONE;

    private EndedHints ended = EndedHints.NONE;
    private long changedMillis;

    HintLines(LogLines lines) {
        this.lines = lines;
    }

    /**
     * @param awayMillis how long the peer has been away; 0 if it is back or no longer a member
     * @param recovering whether there was an outage lately. A healthy cluster keeps hints too, for
     *     a peer that is slow for a moment, and these are not logged
     */
    void check(Hints hints, long awayMillis, boolean recovering, long nowMillis) {
        if (hints.count() > 0 || !hints.ended().equals(ended)) {
            endIsDue |= recovering;
            changedMillis = nowMillis;
        }
        ended = hints.ended();
        if (hints.count() == 0) {
            if (endIsDue && limiter.tryAcquire(nowMillis)) {
                logEnd(hints, nowMillis);
            }
        } else if (loggedCount == 0) {
            if (awayMillis > 0 && limiter.tryAcquire(nowMillis)) {
                logCount(hints, FIRST_PAUSE_MILLIS, nowMillis);
            }
        } else if (hints.count() != loggedCount
                // The peer must have been away for the whole pause. Otherwise, a peer that keeps
                // going down and coming back would flood the log.
                && Math.min(awayMillis, nowMillis - loggedMillis) >= pauseMillis) {
            logCount(hints, Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS), nowMillis);
        }
        if (!endIsDue) {
            settled = ended;
        }
    }

    private void logCount(Hints hints, long nextPauseMillis, long nowMillis) {
        lines.write(
                Level.INFO,
                "Keeping hints for %s until it is back. Hints so far: %,d.",
                hints.target(),
                hints.count());
        loggedCount = hints.count();
        loggedMillis = nowMillis;
        pauseMillis = nextPauseMillis;
        endIsDue = true;
    }

    private void logEnd(Hints hints, long nowMillis) {
        EndedHints counts = ended.since(settled);
        lines.write(
                Level.INFO,
                "No hints for %s are left. Delivered: %,d.%s%s%s%s",
                hints.target(),
                counts.delivered(),
                ifAny("Dropped", counts.dropped()),
                ifAny("Expired", counts.expired()),
                ifAny("Taken over after the removal of " + hints.target(), counts.takenOver()),
                LogLines.delay(nowMillis - changedMillis));
        loggedCount = 0;
        endIsDue = false;
    }

    private static String ifAny(String label, long count) {
        return count == 0 ? "" : String.format(Locale.ROOT, " %s: %,d.", label, count);
    }
}
