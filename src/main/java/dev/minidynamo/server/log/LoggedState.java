package dev.minidynamo.server.log;

/** A state whose beginning and end are logged, as far as a {@link LineLimiter} allows. */
final class LoggedState {
    private final LineLimiter limiter = new LineLimiter();
    private boolean holds;
    private boolean logged;
    private boolean lineOutdated;
    private long changedMillis;
    private long lastedMillis;

    /** Records the state, and returns whether the caller has to log it. */
    boolean update(boolean holdsNow, long nowMillis) {
        if (holds != holdsNow) {
            holds = holdsNow;
            lastedMillis = nowMillis - changedMillis;
            changedMillis = nowMillis;
        }
        boolean needsLine = logged != holds || (holds && lineOutdated);
        if (!needsLine || !limiter.tryAcquire(nowMillis)) {
            return false;
        }
        logged = holds;
        lineOutdated = false;
        return true;
    }

    /** Has the state logged again while it holds, because its line is no longer true. */
    void outdateLine(long nowMillis) {
        lineOutdated = true;
        changedMillis = nowMillis;
    }

    boolean holds() {
        return holds;
    }

    /**
     * Returns how long the state has lasted. The result is valid only after the state has ended.
     */
    String duration() {
        return LogLines.duration(lastedMillis);
    }

    /** Returns the {@link LogLines#delay} of a line about the last change. */
    String delay(long nowMillis) {
        return LogLines.delay(nowMillis - changedMillis);
    }

    /** Whether the state has ended so long ago that a new instance would behave the same. */
    boolean isOver(long nowMillis) {
        return !holds && !logged && limiter.isRested(nowMillis);
    }
}
