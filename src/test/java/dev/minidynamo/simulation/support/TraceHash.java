package dev.minidynamo.simulation.support;

import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimTraceListener;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** Computes a hash over all events of a run and, on request, keeps the last events as text. */
final class TraceHash implements SimTraceListener {

    private static final int KEPT_LINES = Integer.getInteger("dynamo.lines", 4000);

    private final SimLoop loop;
    private final boolean verbose;
    private final Deque<String> lines = new ArrayDeque<>();
    private long hash = 0xcbf29ce484222325L;
    private long events;

    TraceHash(SimLoop loop, boolean verbose) {
        this.loop = loop;
        this.verbose = verbose;
    }

    @Override
    public void add(long what, long detail, Supplier<String> text) {
        events++;
        mix(loop.nowNanos());
        mix(what);
        mix(detail);
        if (verbose) {
            if (lines.size() == KEPT_LINES) {
                lines.remove();
            }
            long micros = loop.nowNanos() / 1_000;
            long seconds = micros / 1_000_000;
            lines.add(String.format("%5d.%06d  %s", seconds, micros % 1_000_000, text.get()));
        }
    }

    private void mix(long value) {
        hash = (hash ^ value) * 0x9e3779b97f4a7c15L;
        hash ^= hash >>> 29;
    }

    long hash() {
        return hash;
    }

    long events() {
        return events;
    }

    List<String> lines() {
        return List.copyOf(lines);
    }
}
