package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;

/**
 * A clock that follows the wall clock, never goes back, and is never behind a timestamp that it has
 * seen (Kulkarni et al., "Logical Physical Clocks", OPODIS 2014).
 *
 * <p>Its timestamps have the format of {@link Version#timestamp}. After a restart, the node must
 * pass {@link #floor} to {@link #observe} before it calls {@link #next}.
 */
public final class HybridLogicalClock {

    private final Clock clock;
    private final long floor;
    private long last;

    public HybridLogicalClock(Clock clock, long floor) {
        this.clock = clock;
        this.floor = floor;
        this.last = Math.min(floor, Version.timestampOf(clock.wallMillis()));
    }

    /**
     * Returns a timestamp that is at least as high as all that were given out before the last
     * restart.
     */
    public long floor() {
        return floor;
    }

    /** Returns a timestamp that is higher than all timestamps given out or observed before. */
    public long next() {
        last = peek();
        return last;
    }

    /**
     * Advances the clock to at least this timestamp, so that {@link #next} returns a higher one.
     */
    public void observe(long timestamp) {
        last = Math.max(last, timestamp);
    }

    /** Returns the timestamp that {@link #next} would return now, without giving it out. */
    public long peek() {
        return Math.max(last + 1, Version.timestampOf(clock.wallMillis()));
    }

    public long last() {
        return last;
    }
}
