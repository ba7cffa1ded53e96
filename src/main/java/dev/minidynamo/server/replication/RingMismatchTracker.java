package dev.minidynamo.server.replication;

import dev.minidynamo.store.model.NodeId;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The peers that refuse this node's requests, because their ring has other members or settings. A
 * peer is logged once, but only if it still refuses requests after a few seconds, because a normal
 * change of the ring takes a moment to reach all nodes.
 */
final class RingMismatchTracker {

    private static final Logger LOG = LoggerFactory.getLogger(RingMismatchTracker.class);

    /** Rings differ for a moment during each change, which is not worth a warning. */
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final LongSupplier nanoClock;
    private final Map<NodeId, Long> firstRefusalNanos = new TreeMap<>();
    private final Set<NodeId> logged = new TreeSet<>();

    RingMismatchTracker(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Records that a peer refused requests; {@code description} describes both rings. */
    void refused(NodeId peer, String description) {
        long now = nanoClock.getAsLong();
        Long first = firstRefusalNanos.putIfAbsent(peer, now);
        if (first != null && now - first >= WARN_AFTER_NANOS && logged.add(peer)) {
            LOG.warn(
                    "{}. The nodes refuse each other's requests until their rings are equal.",
                    description);
        }
    }

    void accepted(NodeId peer) {
        if (!firstRefusalNanos.isEmpty()
                && firstRefusalNanos.remove(peer) != null
                && logged.remove(peer)) {
            LOG.info("{} now has the same ring as this node.", peer);
        }
    }

    void forget(NodeId peer) {
        firstRefusalNanos.remove(peer);
        logged.remove(peer);
    }

    Set<NodeId> peers() {
        return new TreeSet<>(firstRefusalNanos.keySet());
    }
}
