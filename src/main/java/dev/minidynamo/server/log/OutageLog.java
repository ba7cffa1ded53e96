package dev.minidynamo.server.log;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus.Peer;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Logs what an operator needs after an outage: which peers were away, what became of their hints,
 * when this node caught up, and how many requests failed.
 *
 * <p>It compares the node's status with what it has logged so far. So if a {@link LineLimiter}
 * holds a line back, a later line has the current state and the whole count.
 */
public final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);

    private static final long PERIOD_MILLIS = 1_000;

    /** Three outages in a row are logged without delay. */
    private static final int BURST_LINES = 6;

    /** Nodes that are started together do not report each other within this time. */
    private static final long START_MILLIS = 30_000;

    /** Nodes that are stopped together do not report each other within this time. */
    private static final long STOP_MILLIS = 2_000;

    private final BiConsumer<Level, String> log;
    private final Map<NodeId, PeerLines> peers = new HashMap<>();
    private final Map<String, CounterLines> counters = new HashMap<>();
    private final Condition catchingUp = new Condition();
    private final Condition memoryFull = new Condition();

    OutageLog(BiConsumer<Level, String> log) {
        this.log = log;
    }

    /**
     * Logs the outages of a node until the timer is cancelled. Must be called on the event loop.
     */
    public static Scheduler.Timer start(Node node) {
        OutageLog outages = new OutageLog((level, line) -> LOG.atLevel(level).log("{}", line));
        Clock clock = node.environment().clock();
        Runnable check =
                () -> outages.check(OutageSample.of(node.status()), clock.monotonicMillis());
        check.run();
        return node.environment().scheduler().every(PERIOD_MILLIS, check);
    }

    void check(OutageSample sample, long nowMillis) {
        peers.keySet().retainAll(sample.peers().stream().map(Peer::id).toList());
        for (Peer peer : sample.peers()) {
            peers.computeIfAbsent(peer.id(), _ -> new PeerLines()).check(peer, nowMillis);
        }
        checkOwnState(sample, nowMillis);
        Map<String, CounterLines> known = Map.copyOf(counters);
        counters.clear(); // forgets those of former members
        for (OutageSample.Counter counter : sample.counters()) {
            CounterLines lines = known.getOrDefault(counter.subject(), new CounterLines());
            counters.put(counter.subject(), lines);
            lines.check(counter, nowMillis);
        }
    }

    private void checkOwnState(OutageSample sample, long nowMillis) {
        // The nodes of a new cluster wait for each other too, but have nothing to catch up with.
        boolean behind = sample.catchingUp() && (sample.keys() > 0 || catchingUp.holds);
        if (catchingUp.update(behind, nowMillis)) {
            if (behind) {
                write(Level.INFO, "This node catches up before its copies count in reads.");
            } else {
                write(
                        Level.INFO,
                        "This node has caught up enough to count in reads, after %s. Keys: %,d.",
                        duration(catchingUp.lastedMillis),
                        sample.keys());
            }
        }
        if (memoryFull.update(sample.refusesNewKeys(), nowMillis)) {
            if (sample.refusesNewKeys()) {
                write(
                        Level.WARN,
                        "This node refuses new keys, because its memory for keys is full.");
            } else {
                write(
                        Level.INFO,
                        "This node takes new keys again, after %s.",
                        duration(memoryFull.lastedMillis));
            }
        }
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void write(Level level, String format, Object... arguments) {
        log.accept(level, String.format(Locale.ROOT, format, arguments));
    }

    private static String duration(long millis) {
        long seconds = Math.max(1, Math.round(millis / 1000.0));
        long minutes = seconds / 60;
        if (minutes < 2) {
            return seconds + " s";
        }
        return minutes < 60 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
    }

    /** A state of this node whose beginning and end are logged. */
    private static final class Condition {
        private final LineLimiter limiter = new LineLimiter(BURST_LINES);
        private boolean holds;
        private boolean logged;
        private long beganMillis;
        private long lastedMillis;

        /** Records the state, and returns whether the caller has to log it. */
        boolean update(boolean holdsNow, long nowMillis) {
            if (holds) {
                lastedMillis = nowMillis - beganMillis;
            } else {
                beganMillis = nowMillis;
            }
            holds = holdsNow;
            if (logged == holds || !limiter.tryAcquire(nowMillis)) {
                return false;
            }
            logged = holds;
            return true;
        }
    }

    /** What the log has said of a peer so far. */
    private enum PeerPhase {
        NOT_SEEN,
        REACHABLE,
        UNREACHABLE
    }

    private final class PeerLines {
        private final LineLimiter limiter = new LineLimiter(BURST_LINES);
        private PeerPhase phase = PeerPhase.NOT_SEEN;
        private long loggedOutages;
        private long silentMillis;

        void check(Peer peer, long nowMillis) {
            if (peer.liveness() == Liveness.DOWN) {
                silentMillis = peer.silentMillis();
                if (silentMillis >= (phase == PeerPhase.NOT_SEEN ? START_MILLIS : STOP_MILLIS)) {
                    report(peer, PeerPhase.UNREACHABLE, nowMillis);
                }
            } else if (peer.liveness() == Liveness.UP) {
                if (phase == PeerPhase.NOT_SEEN) {
                    phase = PeerPhase.REACHABLE;
                    loggedOutages = peer.timesDown();
                }
                report(peer, PeerPhase.REACHABLE, nowMillis);
            }
        }

        private void report(Peer peer, PeerPhase current, long nowMillis) {
            long outages = peer.timesDown() - loggedOutages;
            if ((current == phase && outages <= 0) || !limiter.tryAcquire(nowMillis)) {
                return;
            }
            String count = " Outages since the last line about it: " + outages + ".";
            if (current == PeerPhase.UNREACHABLE) {
                String why = peer.lastFailure().isEmpty() ? "" : " (" + peer.lastFailure() + ")";
                write(
                        Level.WARN,
                        "%s has been unreachable for %s%s.%s",
                        peer.id(),
                        duration(silentMillis),
                        why,
                        outages > 1 ? count : "");
            } else if (outages > 0) {
                write(Level.WARN, "%s is reachable now.%s", peer.id(), count);
            } else {
                write(
                        Level.INFO,
                        "%s is reachable again, after %s.",
                        peer.id(),
                        duration(silentMillis));
            }
            phase = current;
            loggedOutages = peer.timesDown();
        }
    }

    private final class CounterLines {
        private final LineLimiter limiter = new LineLimiter(1);
        private long logged;

        void check(OutageSample.Counter counter, long nowMillis) {
            if (counter.total() > logged && !counter.underWay() && limiter.tryAcquire(nowMillis)) {
                write(
                        counter.level(),
                        "%s: %,d%s.",
                        counter.subject(),
                        counter.total() - logged,
                        logged > 0 ? " more" : "");
                logged = counter.total();
            }
        }
    }
}
