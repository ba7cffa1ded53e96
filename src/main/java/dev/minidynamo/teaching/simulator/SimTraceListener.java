package dev.minidynamo.teaching.simulator;

import java.util.function.Supplier;

/** Receives every event, so that two runs can be compared. */
public interface SimTraceListener {

    /** Adds an event. {@code text} is evaluated only if the trace keeps texts. */
    void add(long what, long detail, Supplier<String> text);
}
