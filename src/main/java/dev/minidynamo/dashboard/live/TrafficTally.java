package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.RequestCounts;
import dev.minidynamo.client.QuorumChoice;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts the requests of the traffic from one choice of R, W and mode to the next. Thread-safe. */
final class TrafficTally {

    /**
     * The number of requests after which a failure is over unless it has recurred. These are two
     * reads and two writes of each key, because a fault may affect only one of them.
     */
    static final int REQUESTS_UNTIL_RECOVERED = 20;

    private final QuorumChoice choice;
    private RequestCounts counts = RequestCounts.NONE;

    /** The reasons of the recent failures, each with the number of its last request. */
    private final Map<String, Integer> reasons = new LinkedHashMap<>();

    /**
     * For each key that was written with this choice, the time of the newest version that was
     * acknowledged or read. Earlier writes are left out, or W=3 would get the old reads of W=1.
     */
    private final Map<String, Long> newestMillis = new HashMap<>();

    TrafficTally(QuorumChoice choice) {
        this.choice = choice;
    }

    QuorumChoice choice() {
        return choice;
    }

    synchronized RequestCounts counts() {
        return counts;
    }

    /** Returns the time of the version that a read must return if it begins now, or 0. */
    synchronized long newestMillis(String key) {
        return newestMillis.getOrDefault(key, 0L);
    }

    /**
     * Counts a successful read. {@code expectedMillis} is {@link #newestMillis} at its beginning.
     */
    synchronized void countRead(String key, long versionMillis, long expectedMillis) {
        newestMillis.computeIfPresent(key, (_, newest) -> Math.max(newest, versionMillis));
        update(counts.plusRead(versionMillis < expectedMillis));
    }

    synchronized void countWrite(String key, long versionMillis) {
        newestMillis.merge(key, versionMillis, Math::max);
        update(counts.plusWrite());
    }

    synchronized void countFailedRead(String reason) {
        reasons.put(reason, counts.requests());
        update(counts.plusFailedRead());
    }

    synchronized void countFailedWrite(String reason) {
        reasons.put(reason, counts.requests());
        update(counts.plusFailedWrite());
    }

    private void update(RequestCounts next) {
        counts = next;
        reasons.values().removeIf(last -> next.requests() - last > REQUESTS_UNTIL_RECOVERED);
    }

    /**
     * Returns why requests fail at present, or an empty text. Of several reasons it returns the
     * oldest, so that the sentence stays on the page long enough to be read.
     */
    synchronized String failure() {
        return reasons.keySet().stream().findFirst().orElse("");
    }
}
