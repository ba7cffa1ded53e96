package dev.minidynamo.cli.bench;

import dev.minidynamo.cli.bench.LoadRun.Phase;
import dev.minidynamo.cli.bench.YcsbWorkload.Operation;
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

    private static final long IDLE_NANOS = 500_000_000;
    private static final long REST_NANOS = 10_000_000;
    private static final long UNFINISHED_NANOS = 1_000_000_000;
    private static final int KEY_DIGITS = 20;
    private static final int NOT_FOUND = 404;
    private static final int FAILED = 0;

    private final BenchOptions options;
    private final LoadRun run;
    private final @Nullable HttpConnection[] connections;
    private final SplittableRandom random = new SplittableRandom();
    private int target;

    /**
     * The connection that waits for an answer, or null. At the end of the run, another thread
     * closes this connection.
     */
    private volatile @Nullable HttpConnection connectionInUse;

    private volatile long askedNanos;

    LoadClient(LoadRun run, int firstTarget) {
        super("bench");
        setDaemon(true);
        this.options = run.options;
        this.run = run;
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
        return connectionInUse != null && System.nanoTime() - askedNanos > UNFINISHED_NANOS;
    }

    void hangUp() {
        HttpConnection waiting = connectionInUse;
        if (waiting != null) {
            waiting.close();
        }
    }

    /**
     * Stores the next key, and repeats the request until it succeeds. Returns false if no key is
     * left.
     */
    private boolean store() {
        Long key = run.nextToLoad();
        while (key != null && run.phase() == Phase.LOAD && send(key, true) == FAILED) {
            target = (target + 1) % connections.length;
        }
        return key != null;
    }

    private boolean operate() {
        long due = run.pace.next();
        if (due == RequestPacer.NOT_YET) {
            return true;
        }
        Operation operation = options.workload.next(random);
        boolean writes = operation == Operation.UPDATE || operation == Operation.INSERT;
        long key = operation == Operation.INSERT ? run.newKey() : run.existingKey(random);
        int status = send(key, writes);
        if (status != FAILED && operation == Operation.MODIFY) {
            writes = true;
            status = send(key, true);
        }
        if (status != FAILED) {
            run.count(writes, System.nanoTime() - due, status == NOT_FOUND);
        }
        return true;
    }

    /** Sends a request. Returns the status, or counts the error and returns {@link #FAILED}. */
    private int send(long key, boolean writes) {
        URI to = run.targets.get(target);
        try {
            HttpConnection connection = connection(to);
            askedNanos = System.nanoTime();
            connectionInUse = connection;
            HttpConnection.Response answer = connection.exchange(request(to, key, writes));
            connectionInUse = null;
            if (!connection.reusable()) {
                disconnect();
            }
            String error = error(answer, writes, to);
            if (error == null) {
                run.succeed();
                return answer.status();
            }
            if (answer.status() >= 400 && answer.status() < 500) {
                run.refuse(error); // the request would fail again
            }
            fail(error);
        } catch (SocketTimeoutException e) {
            disconnect();
            fail("no answer in time, " + to.getAuthority());
        } catch (IOException e) {
            disconnect();
            fail(e.getMessage() + ", " + to.getAuthority());
        }
        return FAILED;
    }

    private void fail(String error) {
        connectionInUse = null;
        run.fail(error);
        LockSupport.parkNanos(REST_NANOS);
    }

    private @Nullable String error(HttpConnection.Response answer, boolean writes, URI from) {
        if (!writes && answer.status() == NOT_FOUND) {
            return null;
        }
        if (answer.status() < 200 || answer.status() >= 300) {
            return "status " + answer.status() + " from " + from.getAuthority();
        }
        return !writes && answer.body().length != options.valueBytes
                ? "value of a wrong length"
                : null;
    }

    private HttpConnection connection(URI to) throws IOException {
        HttpConnection open = connections[target];
        boolean rested = System.nanoTime() - askedNanos > IDLE_NANOS;
        if (open == null || (rested && open.isStale())) {
            disconnect();
            int port = to.getPort() < 0 ? 80 : to.getPort();
            open = HttpConnection.connect(to.getHost(), port, null);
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

    private byte[] request(URI to, long key, boolean writes) {
        String digits = Long.toString(key);
        StringBuilder head = new StringBuilder(writes ? "PUT " : "GET ").append(to.getRawPath());
        head.append("/kv/user").repeat('0', KEY_DIGITS - digits.length()).append(digits);
        if (options.mode != null) {
            head.append("?mode=").append(options.mode);
        }
        head.append(" HTTP/1.1\r\nHost: ").append(to.getAuthority());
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
