package dev.minidynamo.server.log;

import dev.minidynamo.server.log.OutageSample.Peer;

import org.slf4j.event.Level;

/** Logs when this node begins to keep hints for one peer, and when none of them is left. */
final class HintLines {
    private final LogLines lines;
    private final LineLimiter limiter = new LineLimiter();

    /** Whether the last line has said that hints are kept. */
    private boolean announced;

    /** Whether hints of an outage were kept or delivered since the last line about their end. */
    private boolean endIsDue;

    /** The deliveries that a line has counted, or that no line will count. */
    private long settled;

    private long delivered;
    private long changedMillis;

    HintLines(LogLines lines) {
        this.lines = lines;
    }

    /**
     * @param recovering whether there was an outage lately. A healthy cluster keeps hints too, for
     *     a peer that is slow for a moment, and these are not logged
     */
    void check(Peer peer, boolean recovering, long nowMillis) {
        if (peer.hints() > 0 || peer.hintsDelivered() != delivered) {
            endIsDue |= recovering;
            changedMillis = nowMillis;
        }
        delivered = peer.hintsDelivered();
        if (peer.hints() > 0 && peer.isAway() && !announced && limiter.tryAcquire(nowMillis)) {
            lines.write(
                    Level.INFO,
                    "Keeping hints for %s until it is back. Hints so far: %,d.",
                    peer.id(),
                    peer.hints());
            announced = true;
            endIsDue = true;
        } else if (peer.hints() == 0 && endIsDue && limiter.tryAcquire(nowMillis)) {
            lines.write(
                    Level.INFO,
                    "No hints for %s are left. Delivered: %,d.%s",
                    peer.id(),
                    delivered - settled,
                    LogLines.delay(nowMillis - changedMillis));
            announced = false;
            endIsDue = false;
        }
        if (!endIsDue) {
            settled = delivered;
        }
    }
}
