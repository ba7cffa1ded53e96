package dev.minidynamo.server.runtime;

import dev.minidynamo.store.ports.Clock;

public final class SystemClock implements Clock {

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long monotonicNanos() {
        return System.nanoTime();
    }
}
