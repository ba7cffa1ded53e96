package dev.minidynamo.server.log;

import dev.minidynamo.server.log.OutageSample.Peer;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;

import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Logs when one peer becomes unreachable, and when it is back. */
final class PeerLines {

    /**
     * A peer that has never answered is reported only after this time, so that nodes that are
     * started together do not report each other as unreachable.
     */
    private static final long START_MILLIS = 30_000;

    /** What the log has said of the peer so far. */
    private enum Phase {
        NOT_SEEN,
        REACHABLE,
        UNREACHABLE
    }

    private final LogLines lines;
    private final LineLimiter limiter = new LineLimiter();
    private Phase phase = Phase.NOT_SEEN;
    private long loggedOutages;
    private long silentMillis;
    private long seenDownMillis;

    /** The start of the first outage that no line has mentioned; null if there is none. */
    private @Nullable Long unloggedSinceMillis;

    PeerLines(LogLines lines) {
        this.lines = lines;
    }

    /** Logs what has changed, and returns whether the peer is in an outage or has just had one. */
    boolean check(Peer peer, long nowMillis) {
        if (phase == Phase.NOT_SEEN) {
            if (peer.liveness() == Liveness.UP) {
                phase = Phase.REACHABLE;
                loggedOutages = peer.timesDown();
            } else if (peer.liveness() == Liveness.DOWN && peer.timesDown() > 1) {
                // The peer has come up and gone down again between two samples.
                phase = Phase.REACHABLE;
                loggedOutages = peer.timesDown() - 1;
            } else if (peer.silentMillis() < START_MILLIS) {
                return false;
            }
        }
        if (peer.timesDown() > loggedOutages && unloggedSinceMillis == null) {
            unloggedSinceMillis = nowMillis - peer.silentMillis();
        }
        boolean outage = phase == Phase.UNREACHABLE || unloggedSinceMillis != null;
        if (peer.isAway()) {
            report(peer, Phase.UNREACHABLE, nowMillis);
        } else if (peer.liveness() == Liveness.UP) {
            report(peer, Phase.REACHABLE, nowMillis);
        }
        if (peer.liveness() == Liveness.DOWN) {
            silentMillis = peer.silentMillis();
            seenDownMillis = nowMillis;
        }
        return outage;
    }

    private void report(Peer peer, Phase current, long nowMillis) {
        long outages = peer.timesDown() - loggedOutages;
        if ((current == phase && outages <= 0) || !limiter.tryAcquire(nowMillis)) {
            return;
        }
        long coveredMillis = unloggedSinceMillis == null ? 0 : nowMillis - unloggedSinceMillis;
        String count =
                " Outages in the last " + LogLines.duration(coveredMillis) + ": " + outages + ".";
        if (current == Phase.UNREACHABLE) {
            lines.write(
                    Level.WARN,
                    "%s has been unreachable for %s%s.%s",
                    peer.id(),
                    LogLines.duration(peer.silentMillis()),
                    peer.whyUnreachable().isEmpty() ? "" : " (" + peer.whyUnreachable() + ")",
                    outages > 1 ? count : "");
        } else if (outages <= 0) {
            lines.write(
                    Level.INFO,
                    "%s is reachable again, after %s.%s",
                    peer.id(),
                    LogLines.duration(silentMillis),
                    LogLines.delay(nowMillis - seenDownMillis));
        } else if (outages == 1 && coveredMillis < LogLines.LATE_MILLIS) {
            lines.write(Level.WARN, "%s is reachable again, after a short outage.", peer.id());
        } else {
            lines.write(Level.WARN, "%s is reachable now.%s", peer.id(), count);
        }
        phase = current;
        loggedOutages = peer.timesDown();
        unloggedSinceMillis = null;
    }
}
