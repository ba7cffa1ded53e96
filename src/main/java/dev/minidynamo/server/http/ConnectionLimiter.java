package dev.minidynamo.server.http;

import com.sun.management.UnixOperatingSystemMXBean;

import dev.minidynamo.store.ports.Clock;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The connections of a node's clients and peers. If there are too many, the one that has been idle
 * for longest is closed, so that idle clients do not block peers or health checks.
 */
public final class ConnectionLimiter implements Connection.Listener {

    /** The time without a request after which a connection is closed. */
    static final int REST_MILLIS = 600_000;

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimiter.class);

    private final Clock clock;
    private final int most;
    private final ApiOptions.Times times;
    private final Map<Connection, Use> open = new ConcurrentHashMap<>();

    /** Whether a warning about the current excess of connections has been logged. */
    private boolean warned;

    /** The number of requests on a connection, and the time at which this number last changed. */
    private record Use(long requests, long sinceNanos) {}

    public ConnectionLimiter(Clock clock, int most, ApiOptions.Times times) {
        this.clock = clock;
        this.most = most;
        this.times = times;
    }

    @Override
    public void onOpened(Connection connection) {
        if (connection instanceof ConnectionMetaData) { // an HTTP connection, not its TLS layer
            open.put(connection, new Use(0, clock.monotonicNanos()));
            if (open.size() > most) {
                tell();
                open.entrySet().stream()
                        .min(Comparator.comparingLong(entry -> entry.getValue().sinceNanos))
                        .ifPresent(longest -> close(longest.getKey()));
            }
        }
    }

    /**
     * Returns the maximum number of client connections: half of the limit of open files. The rest
     * is for log files and connections to other nodes.
     */
    public static int most() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean is
                ? (int) Math.min(is.getMaxFileDescriptorCount() / 2, Integer.MAX_VALUE)
                : Integer.MAX_VALUE;
    }

    private void tell() {
        if (!warned) {
            warned = true;
            LOG.warn(
                    "More than {} clients are connected. Each new one takes the place of the one"
                            + " that has been idle for longest. The heap and the limit of open"
                            + " files (ulimit -n) determine how many can be connected.",
                    most);
        }
    }

    @Override
    public void onClosed(Connection connection) {
        open.remove(connection);
    }

    /**
     * Closes connections that have been idle for too long, or whose clients do not read their
     * answers. Runs every second.
     */
    public void sweep() {
        warned &= open.size() > most / 2;
        long now = clock.monotonicNanos();
        open.forEach((connection, use) -> {
            if (connection.getMessagesIn() != use.requests) {
                open.replace(connection, new Use(connection.getMessagesIn(), now));
            } else if (now - use.sinceNanos > 1_000_000L * maxWaitMillis(connection, use)) {
                close(connection);
            }
        });
    }

    private int maxWaitMillis(Connection connection, Use use) {
        if (use.requests == 0) {
            return times.headMillis();
        }
        return hasUnreadAnswer(connection.getEndPoint()) ? times.bodyMillis() : REST_MILLIS;
    }

    private static boolean hasUnreadAnswer(EndPoint endPoint) {
        EndPoint socket = endPoint instanceof EndPoint.Wrapper tls ? tls.unwrap() : endPoint;
        return socket instanceof EventLoopConnector.Client plain && plain.hasUnreadAnswer();
    }

    private void close(Connection connection) {
        open.remove(connection);
        connection.getEndPoint().close();
    }
}
