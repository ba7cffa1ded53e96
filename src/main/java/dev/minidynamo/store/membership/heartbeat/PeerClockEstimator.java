package dev.minidynamo.store.membership.heartbeat;

import dev.minidynamo.store.ports.Clock;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;

/**
 * Estimates a peer's wall clock from its answers to heartbeats. Each answer contains the peer's
 * time, which is taken as the time in the middle of the round trip. Of the last few answers, the
 * one with the shortest round trip counts (Mills, RFC 5905, §10). If a later answer contradicts it,
 * the peer's clock has been set, and all earlier answers are dropped.
 */
final class PeerClockEstimator {

    /** As many as the clock filter of NTP keeps. */
    private static final int MAX_SAMPLES = 8;

    /**
     * Two samples may differ by this much, besides their round trips, without a clock being set.
     */
    private static final long SLACK_NANOS = 50_000_000;

    /**
     * An answer that takes this long is ignored. A sample can be wrong by half of its round trip,
     * and a node refuses writes if its clock seems to be half a second ahead. Such an answer
     * arrives only if this node was too busy to let the heartbeat time out.
     */
    private static final long MAX_ROUND_TRIP_NANOS = 990_000_000;

    /**
     * @param baseNanos the peer's wall clock at the moment when this node's monotonic clock was
     *     zero; a jump of this node's wall clock does not change this value
     */
    private record Sample(long roundTripNanos, long baseNanos, long takenNanos) {}

    /** The last few samples, newest first. */
    private final Deque<Sample> samples = new ArrayDeque<>();

    private @Nullable Sample best;

    void add(long sentNanos, long receivedNanos, long peerWallMillis) {
        long roundTrip = receivedNanos - sentNanos;
        if (roundTrip >= MAX_ROUND_TRIP_NANOS) {
            return;
        }
        long base = peerWallMillis * Clock.NANOS_PER_MILLI - (sentNanos + roundTrip / 2);
        Sample sample = new Sample(roundTrip, base, receivedNanos);
        if (best != null && contradicts(best, sample)) {
            samples.clear();
        } else if (samples.size() == MAX_SAMPLES) {
            samples.removeLast();
        }
        samples.addFirst(sample);
        best = Collections.min(samples, Comparator.comparingLong(Sample::roundTripNanos));
    }

    private static boolean contradicts(Sample a, Sample b) {
        long apart = Math.abs(a.baseNanos - b.baseNanos);
        return apart > (a.roundTripNanos + b.roundTripNanos) / 2 + SLACK_NANOS;
    }

    /** Whether there is a sample, and the best one is at most {@code nanos} old. */
    boolean known(long nowNanos, long nanos) {
        return best != null && nowNanos - best.takenNanos <= nanos;
    }

    /** Returns the peer's wall clock at a time of this node's monotonic clock; 0 if unknown. */
    long wallMillisAt(long nowNanos) {
        return best == null ? 0 : Math.floorDiv(best.baseNanos + nowNanos, Clock.NANOS_PER_MILLI);
    }
}
