package dev.minidynamo.server.loop;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.web.ApiOptions;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.IdleTimeout;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The connections of a node's clients and peers. If there are too many, the one that has been idle
 * for longest is closed, so that idle clients do not block peers or health checks.
 */
public final class ConnectionLimiter implements Connection.Listener {

    /** How often {@link #closeIdleConnections} runs; the timeouts are much longer. */
    public static final long CHECK_INTERVAL_MILLIS = 1_000;

    /**
     * The time without a request after which a connection is closed. It is long, so that the pools
     * of clients keep their connections.
     */
    static final int IDLE_TIMEOUT_MILLIS = 600_000;

    /**
     * The time without traffic after which a connection counts as idle although its request is not
     * finished. This time is long enough for slow replicas to answer, or for a lost packet to be
     * sent again. Without such a limit, stalled requests would keep their connections while the
     * connections of peers are closed.
     */
    private static final long MAX_PAUSE_MILLIS = 5_000;

    /** The name of the attribute that counts the "100 Continue" responses of a connection. */
    private static final String INTERIM_RESPONSES = "interimResponses";

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimiter.class);

    private final Clock clock;
    private final int maxConnections;
    private final ApiOptions.Timeouts timeouts;
    private final Map<Connection, Activity> connections = new ConcurrentHashMap<>();

    /** Whether a warning about the current excess of connections has been logged. */
    private boolean warned;

    /** The number of requests on a connection, and the time at which this number last changed. */
    private record Activity(long requests, long sinceNanos) {}

    public ConnectionLimiter(Clock clock, int maxConnections, ApiOptions.Timeouts timeouts) {
        this.clock = clock;
        this.maxConnections = maxConnections;
        this.timeouts = timeouts;
    }

    @Override
    public void onOpened(Connection connection) {
        if (connection instanceof ConnectionMetaData) { // an HTTP connection, not its TLS layer
            if (connections.size() >= maxConnections) {
                warnOnce();
                connections.keySet().stream()
                        .max(Comparator.comparingLong(ConnectionLimiter::idleMillis))
                        .ifPresent(this::close);
            }
            connections.put(connection, new Activity(0, clock.monotonicNanos()));
        }
    }

    /**
     * Returns how long a connection has been idle: the time since the last byte in either
     * direction, minus {@link #MAX_PAUSE_MILLIS} if a request is in progress.
     */
    private static long idleMillis(Connection connection) {
        if (isWaiting(connection)) {
            return Long.MIN_VALUE;
        }
        long silentMillis =
                socketOf(connection) instanceof IdleTimeout socket ? socket.getIdleFor() : 0;
        boolean inRequest = isUnanswered(connection) || hasUnreadAnswer(connection);
        return inRequest ? silentMillis - MAX_PAUSE_MILLIS : silentMillis;
    }

    /**
     * Records that a request with the header {@code Expect} gets the interim response "100
     * Continue". Jetty counts that as a response. Without this call, the request and all later
     * requests on its connection would therefore seem to be answered already.
     */
    public static void expectInterimResponse(Request request) {
        ConnectionMetaData attributes = request.getConnectionMetaData();
        Connection connection = attributes.getConnection();
        attributes.setAttribute(INTERIM_RESPONSES, interimResponses(connection) + 1);
        // Jetty sends no "100 Continue" if the body has already arrived, so the count is corrected
        // when the request is complete.
        Request.addCompletionListener(
                request,
                _ ->
                        attributes.setAttribute(
                                INTERIM_RESPONSES,
                                connection.getMessagesOut() - connection.getMessagesIn()));
    }

    private static boolean isUnanswered(Connection connection) {
        return connection.getMessagesIn()
                > connection.getMessagesOut() - interimResponses(connection);
    }

    private static long interimResponses(Connection connection) {
        return connection instanceof ConnectionMetaData attributes
                        && attributes.getAttribute(INTERIM_RESPONSES) instanceof Long count
                ? count
                : 0;
    }

    /**
     * Records that a request waits for a change (long polling), so that its connection does not
     * count as idle meanwhile.
     */
    public static void expectSilence(Request request) {
        Connection connection = request.getConnectionMetaData().getConnection();
        if (socketOf(connection) instanceof EventLoopConnector.Client client) {
            client.waitingRequest = connection.getMessagesIn();
        }
    }

    private static boolean isWaiting(Connection connection) {
        return socketOf(connection) instanceof EventLoopConnector.Client client
                && client.waitingRequest == connection.getMessagesIn()
                && isUnanswered(connection);
    }

    private void warnOnce() {
        if (!warned) {
            warned = true;
            LOG.warn(
                    "More than {} clients are connected. Each new one takes the place of the one"
                            + " that has been idle for longest. The heap and the limit of open"
                            + " files (ulimit -n) determine how many can be connected.",
                    maxConnections);
        }
    }

    @Override
    public void onClosed(Connection connection) {
        connections.remove(connection);
    }

    /**
     * Closes connections that have been idle for too long, or whose clients do not read their
     * answers.
     */
    public void closeIdleConnections() {
        if (connections.size() <= maxConnections / 2) {
            warned = false;
        }
        long now = clock.monotonicNanos();
        connections.forEach((connection, activity) -> {
            if (connection.getMessagesIn() != activity.requests) {
                connections.replace(connection, new Activity(connection.getMessagesIn(), now));
            } else if (now - activity.sinceNanos
                    > TimeUnit.MILLISECONDS.toNanos(maxWaitMillis(connection, activity))) {
                close(connection);
            }
        });
    }

    private int maxWaitMillis(Connection connection, Activity activity) {
        if (activity.requests == 0) {
            return timeouts.headerMillis();
        }
        return hasUnreadAnswer(connection) ? timeouts.bodyMillis() : IDLE_TIMEOUT_MILLIS;
    }

    private static boolean hasUnreadAnswer(Connection connection) {
        return socketOf(connection) instanceof EventLoopConnector.Client plain
                && plain.hasUnreadAnswer();
    }

    static EndPoint socketOf(Connection connection) {
        EndPoint endPoint = connection.getEndPoint();
        return endPoint instanceof EndPoint.Wrapper tls ? tls.unwrap() : endPoint;
    }

    private void close(Connection connection) {
        connections.remove(connection);
        connection.getEndPoint().close();
    }
}
