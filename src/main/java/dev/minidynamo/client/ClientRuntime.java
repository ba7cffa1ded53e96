package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

/**
 * The clocks, threads and network of a {@link KeyClient}, and of the work on many keys. {@link
 * NodeClient} has the real ones. Tests run the same client in virtual time.
 */
public interface ClientRuntime {

    long monotonicMillis();

    /** Returns this computer's time since 1970, which may be wrong. */
    long wallMillis();

    /** Waits; throws a {@link ClientException} if the thread is interrupted. */
    void sleep(long millis);

    /** Runs a task on another thread, which does not keep the process alive. */
    <T> Future<T> start(Callable<T> task);

    /**
     * Sends a request with additional headers. Those with a blank value are omitted.
     *
     * @throws ClientException if a value is not valid in a header
     */
    NodeClient.Response send(
            String method,
            String address,
            String path,
            NodeClient.@Nullable Body body,
            Map<String, String> headers,
            Duration timeout)
            throws IOException;
}
