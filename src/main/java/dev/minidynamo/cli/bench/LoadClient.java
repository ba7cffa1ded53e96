package dev.minidynamo.cli.bench;

import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.cli.bench.LoadRun.Phase;
import dev.minidynamo.cli.bench.YcsbWorkload.Operation;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.server.replication.HttpConnection;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/** A simulated client, which sends one request at a time, to the targets in turn. */
final class LoadClient extends Thread {

    /**
     * A connection that has been idle for this long is checked before its next use, because the
     * server may have closed it. Checking a busy connection would distort the measurement.
     */
    private static final long STALE_CHECK_AFTER_NANOS = 500_000_000;

    /**
     * The pause after a failed request. A dead node refuses connections at once, so without a
     * pause, its clients would use a whole processor.
     */
    private static final long ERROR_BACKOFF_NANOS = 10_000_000;

    /** An answer counts as late after this time, which is far longer than a healthy node needs. */
    private static final long LATE_AFTER_NANOS = 1_000_000_000;

    /** The number of digits in a key. Any 64-bit number fits, so all keys have the same length. */
    private static final int KEY_DIGITS = 20;

    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int FAILED = 0;

    private final BenchOptions options;
    private final LoadRun run;
    private final String readQuery;
    private final String writeQuery;
    private final @Nullable HttpConnection[] connections;
    private final SplittableRandom random = new SplittableRandom();
    private int target;

    /** The reason why the latest failed request has failed. */
    private String lastError = "";

    /** The key whose insert has not been acknowledged yet, or null. */
    private @Nullable Long keyToInsert;

    /**
     * The connection that waits for an answer, or null. At the end of the run, another thread
     * closes this connection.
     */
    private volatile @Nullable HttpConnection connectionInUse;

    private volatile long sentNanos;

    LoadClient(LoadRun run, int firstTarget) {
        super("bench");
        setDaemon(true);
        this.options = run.options;
        this.run = run;
        this.readQuery = KeyQuery.NONE.mode(options.mode).r(options.r).asQueryString();
        this.writeQuery = KeyQuery.NONE.mode(options.mode).w(options.w).asQueryString();
        this.connections = new HttpConnection[run.targets.size()];
        this.target = firstTarget % connections.length;
    }

    @Override
    public void run() {
        boolean more = true;
        while (more && run.phase() != Phase.STOP) {
            target = (target + 1) % connections.length;
            more = run.phase() == Phase.LOAD ? store() : operate();
        }
        for (target = 0; target < connections.length; target++) {
            disconnect();
        }
    }

    /** Whether the client has waited for an answer for more than a second. */
    boolean isLate() {
        return connectionInUse != null && System.nanoTime() - sentNanos > LATE_AFTER_NANOS;
    }

    void abortRequest() {
        HttpConnection waiting = connectionInUse;
        if (waiting != null) {
            waiting.close();
        }
    }

    /**
     * Stores the next key. A failed request is repeated until each target has been asked and the
     * timeout has passed. Returns false if no key is left, or if the key could not be stored.
     */
    private boolean store() {
        Long key = run.nextToLoad();
        if (key == null) {
            return false;
        }
        long deadline = System.nanoTime() + options.timeout.toNanos();
        for (int attempt = 1; run.phase() == Phase.LOAD && send(key, true) == FAILED; attempt++) {
            if (attempt >= connections.length
                    && System.nanoTime() - deadline > 0
                    && run.phase() == Phase.LOAD) {
                giveUpLoading(lastError);
                return false;
            }
            target = (target + 1) % connections.length;
        }
        return true;
    }

    private void giveUpLoading(String error) {
        run.giveUp(CommandException.UNAVAILABLE, "the keys could not be stored: " + error);
    }

    private boolean operate() {
        long due = run.pacer.next();
        if (due == RequestPacer.NOT_YET) {
            return true;
        }
        Operation operation = options.workload.next(random);
        int status =
                switch (operation) {
                    case READ -> send(run.existingKey(random), false);
                    case UPDATE -> send(run.existingKey(random), true);
                    case MODIFY -> modify(run.existingKey(random));
                    case INSERT -> insert();
                };
        if (status != FAILED) {
            run.count(operation != Operation.READ, System.nanoTime() - due, status == NOT_FOUND);
        }
        return true;
    }

    private int modify(long key) {
        return send(key, false) == FAILED ? FAILED : send(key, true);
    }

    /** Inserts a new key, or the key of this client's previous insert if that has failed. */
    private int insert() {
        long key = keyToInsert == null ? run.inserted.reserve() : keyToInsert;
        int status = send(key, true);
        if (status == FAILED) {
            keyToInsert = key;
        } else {
            keyToInsert = null;
            run.inserted.acknowledge(key);
        }
        return status;
    }

    /** Sends a request. Returns the status, or counts the error and returns {@link #FAILED}. */
    private int send(long key, boolean writes) {
        URI uri = run.targets.get(target);
        try {
            HttpConnection connection = connection(uri);
            sentNanos = System.nanoTime();
            connectionInUse = connection;
            HttpConnection.Response response = connection.exchange(request(uri, key, writes));
            connectionInUse = null;
            if (!connection.reusable()) {
                disconnect();
            }
            String error = error(response, writes, uri);
            if (error == null) {
                if ("strict".equals(options.mode)
                        && "sloppy".equals(response.headers().get(KeyHeaders.CONSISTENCY))) {
                    run.sloppyDespiteStrict = true;
                }
                run.succeed();
                return response.status();
            }
            if (response.status() == BAD_REQUEST) {
                run.giveUp(CommandException.USAGE, "the requests are invalid: " + error);
            } else if (response.status() / 100 == 4 && run.phase() == Phase.LOAD) {
                giveUpLoading(error); // the request would fail again
            }
            fail(error);
        } catch (SocketTimeoutException e) {
            disconnect();
            fail("no answer in time, " + uri.getAuthority());
        } catch (IOException e) {
            disconnect();
            fail(e.getMessage() + ", " + uri.getAuthority());
        }
        return FAILED;
    }

    private void fail(String error) {
        connectionInUse = null;
        lastError = error;
        run.fail(error);
        LockSupport.parkNanos(ERROR_BACKOFF_NANOS);
    }

    private @Nullable String error(HttpConnection.Response response, boolean writes, URI uri) {
        if (!writes && response.status() == NOT_FOUND) {
            return null;
        }
        if (response.status() < 200 || response.status() >= 300) {
            // A measurement counts its errors by their text, so it leaves out the node's sentence,
            // which can differ for each request.
            String why =
                    response.status() == BAD_REQUEST || run.phase() == Phase.LOAD
                            ? new NodeClient.Response(
                                            response.status(),
                                            new String(response.body(), StandardCharsets.UTF_8))
                                    .why()
                            : "";
            return "status "
                    + response.status()
                    + " from "
                    + uri.getAuthority()
                    + (why.isEmpty() ? "" : ": " + why);
        }
        return !writes && response.body().length != options.valueBytes
                ? "value of a wrong length"
                : null;
    }

    private HttpConnection connection(URI uri) throws IOException {
        HttpConnection open = connections[target];
        boolean wasIdle = System.nanoTime() - sentNanos > STALE_CHECK_AFTER_NANOS;
        if (open == null || (wasIdle && open.isStale())) {
            disconnect();
            int port = uri.getPort() < 0 ? 80 : uri.getPort();
            open = HttpConnection.connect(uri.getHost(), port, null);
            open.setReadTimeout(options.timeout);
            connections[target] = open;
        }
        return open;
    }

    private void disconnect() {
        HttpConnection open = connections[target];
        if (open != null) {
            open.close();
            connections[target] = null;
        }
    }

    private byte[] request(URI uri, long key, boolean writes) {
        String digits = Long.toString(key);
        StringBuilder head = new StringBuilder(writes ? "PUT " : "GET ").append(uri.getRawPath());
        head.append("/kv/user").repeat('0', KEY_DIGITS - digits.length()).append(digits);
        head.append(writes ? writeQuery : readQuery);
        head.append(" HTTP/1.1\r\nHost: ").append(uri.getAuthority());
        if (options.token != null) {
            head.append("\r\nAuthorization: Bearer ").append(options.token);
        }
        if (!writes) {
            return bytes(head.append("\r\n\r\n"));
        }
        head.append("\r\nContent-Type: application/octet-stream\r\nContent-Length: ");
        head.append(options.valueBytes).append("\r\n\r\n");
        byte[] value = new byte[options.valueBytes];
        random.nextBytes(value);
        byte[] message = Arrays.copyOf(bytes(head), head.length() + value.length);
        System.arraycopy(value, 0, message, head.length(), value.length);
        return message;
    }

    private static byte[] bytes(StringBuilder text) {
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
