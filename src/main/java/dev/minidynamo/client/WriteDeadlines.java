package dev.minidynamo.client;

import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.store.coordinator.CoordinatorOptions;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

/**
 * Gives each write a deadline, so that an attempt without an answer cannot win later (P2).
 *
 * <p>Example: a write of a waits in the socket of the paused n1. The client gives up, and waits
 * until the deadline has passed. It then repeats a at n2, and writes b. When n1 resumes, it either
 * rejects a, or has given it a version before the deadline, which loses to b.
 *
 * <p>The client's wall clock may be wrong. So a deadline is counted from the time that the server
 * has reported last, by the monotonic clock. Several threads may use this class.
 */
final class WriteDeadlines {

    /** An older report is renewed, because a computer's monotonic clock stops while it sleeps. */
    private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(10);

    /** Sends a write with these additional headers. */
    interface Write {
        NodeClient.Response send(Map<String, String> headers) throws IOException;
    }

    /**
     * What a server has last said about the time.
     *
     * @param clusterMillis null if it has never told the time
     */
    private record Report(@Nullable Long clusterMillis, long receivedNanos) {

        Duration age() {
            return Duration.ofNanos(System.nanoTime() - receivedNanos);
        }

        @Nullable Long nowMillis() {
            return clusterMillis == null ? null : (Long) (clusterMillis + age().toMillis());
        }
    }

    private final Map<Server, Report> reports = new ConcurrentHashMap<>();

    /** The servers that have left the last write without an answer, and may be paused. */
    private final Set<Server> silent = ConcurrentHashMap.newKeySet();

    /** The servers of older releases, and the proxies that have such a node behind them. */
    private final Set<Server> ignoring = ConcurrentHashMap.newKeySet();

    /** The names of those of these at which an attempt was given up. */
    private final Set<String> mayStillWrite = new ConcurrentSkipListSet<>();

    /** Whether the server has to be asked for the time before it gets a write. */
    boolean needsTime(Server server) {
        Report report = reports.get(server);
        return report == null
                || silent.contains(server)
                || report.age().compareTo(MAX_REPORT_AGE) > 0;
    }

    /** Records an answer that has the time unless it comes from an older release. */
    void record(Server server, NodeClient.Response answer) {
        Long millis = timeIn(answer);
        if (millis == null) {
            ignoring.add(server);
            millis = nowMillis(server);
        }
        reports.put(server, new Report(millis, System.nanoTime()));
        silent.remove(server);
    }

    private static @Nullable Long timeIn(NodeClient.Response answer) {
        String time = answer.header(KeyHeaders.TIME);
        return time != null && time.matches("[0-9]{1,14}") ? Long.valueOf(time) : null;
    }

    /** Returns the cluster's time, or null if this server has not reported it. */
    @Nullable Long nowMillis(Server server) {
        Report report = reports.get(server);
        return report == null ? null : report.nowMillis();
    }

    /**
     * Sends a write whose deadline is {@code allowed} away. If no node answers it, this method ends
     * only when the attempt can no longer win against a later write.
     */
    ServerAnswer send(Server server, Duration allowed, Write write) throws IOException {
        Long now = nowMillis(server);
        Long deadline = now == null ? null : (Long) (now + allowed.toMillis());
        long harmlessFromNanos =
                System.nanoTime()
                        + allowed.plusMillis(CoordinatorOptions.MAX_DRIFT_MILLIS + 1).toNanos();
        NodeClient.Response answer;
        try {
            answer =
                    write.send(
                            deadline == null
                                    ? Map.of()
                                    : Map.of(KeyHeaders.DEADLINE, deadline.toString()));
        } catch (IOException noAnswer) {
            if (!isBeforeConnection(noAnswer)) {
                giveUp(server, deadline != null, harmlessFromNanos);
            }
            throw noAnswer;
        }
        Long answered = timeIn(answer);
        if (answered != null || (deadline != null && answer.ok())) {
            record(server, answer);
        } else if (isOfProxy(answer)) {
            giveUp(server, deadline != null, harmlessFromNanos);
        }
        return new ServerAnswer(
                server, answer, false, deadline != null && answered != null && answered > deadline);
    }

    private static boolean isBeforeConnection(IOException failure) {
        return failure.getCause() instanceof ConnectException
                || failure.getCause() instanceof HttpConnectTimeoutException;
    }

    /** Whether a proxy has answered for a node, which may have got the request. */
    private static boolean isOfProxy(NodeClient.Response answer) {
        boolean json = String.valueOf(answer.header("Content-Type")).contains("json");
        return answer.status() == 502
                || answer.status() == 504
                || (answer.status() >= 500 && !json);
    }

    private void giveUp(Server server, boolean hadDeadline, long harmlessFromNanos) {
        silent.add(server);
        if (ignoring.contains(server)) {
            mayStillWrite.add(server.name());
        }
        try {
            TimeUnit.NANOSECONDS.sleep(hadDeadline ? harmlessFromNanos - System.nanoTime() : 0);
        } catch (InterruptedException e) {
            throw ClientException.interrupted();
        }
    }

    /** Returns a sentence about the attempts that may still win, or an empty text. */
    String warning() {
        return mayStillWrite.isEmpty()
                ? ""
                : String.join(", ", mayStillWrite)
                        + " did not answer a write, and runs an older release, which ignores"
                        + " deadlines. It may still carry out that write, and overwrite a later"
                        + " one.";
    }
}
