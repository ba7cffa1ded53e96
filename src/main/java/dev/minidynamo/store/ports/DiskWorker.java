package dev.minidynamo.store.ports;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * A thread that does disk work for the event loop, one job after the other. It is never
 * interrupted, because an interrupt would close the file that it uses.
 */
public interface DiskWorker {

    /**
     * Runs {@code job} on the worker. Then {@code done} gets its result on the event loop, or
     * {@code failed} gets its exception. Never throws, never blocks.
     */
    <T> void submit(Job<T> job, Consumer<T> done, Consumer<IOException> failed);

    interface Job<T> {
        T run() throws IOException;
    }
}
