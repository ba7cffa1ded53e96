package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.ports.Clock;

/** The clocks of one node. The wall clock can drift, jump and stand still. */
public final class SimClock implements Clock {

    /** The start of simulated time, 2027-01-15, so that timestamps look realistic. */
    public static final long START_MILLIS = 1_800_000_000_000L;

    private final SimLoop loop;
    private long sinceNanos;
    private long wallNanosThen;
    private long partsPerMillion;
    private boolean frozen;
    private long stoodStillNanos;

    SimClock(SimLoop loop) {
        this.loop = loop;
    }

    @Override
    public long wallMillis() {
        return START_MILLIS + wallNanos() / Clock.NANOS_PER_MILLI;
    }

    @Override
    public long monotonicNanos() {
        return loop.nowNanos() - stoodStillNanos;
    }

    /** Excludes the last {@code millis} from the monotonic clock, as if the machine had slept. */
    void stoodStill(long millis) {
        stoodStillNanos += millis * Clock.NANOS_PER_MILLI;
    }

    public void jump(long millis) {
        settle();
        wallNanosThen += millis * Clock.NANOS_PER_MILLI;
    }

    void drift(long newPartsPerMillion) {
        settle();
        partsPerMillion = newPartsPerMillion;
    }

    void freeze() {
        settle();
        frozen = true;
    }

    /** Corrects the wall clock, as NTP does. */
    public void correct() {
        frozen = false;
        partsPerMillion = 0;
        sinceNanos = loop.nowNanos();
        wallNanosThen = sinceNanos;
    }

    private void settle() {
        wallNanosThen = wallNanos();
        sinceNanos = loop.nowNanos();
    }

    private long wallNanos() {
        if (frozen) {
            return wallNanosThen;
        }
        long passed = loop.nowNanos() - sinceNanos;
        return wallNanosThen + passed + passed / 1_000_000 * partsPerMillion;
    }
}
