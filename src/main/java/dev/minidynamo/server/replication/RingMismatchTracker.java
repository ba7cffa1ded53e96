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
 *
 * <p>A refusal does not name its sender. So it may come from a different node that listens at the
 * peer's address. This shows only afterwards, when the two nodes exchange their rings.
 */
final class RingMismatchTracker {

    private static final Logger LOG = LoggerFactory.getLogger(RingMismatchTracker.class);

    /**
     * How long a peer has to refuse requests before a warning is logged. Rings differ for a moment
     * during each change, and that is not worth a warning.
     */
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final LongSupplier nanoClock;
    private final Map<NodeId, Long> firstRefusalNanos = new TreeMap<>();

    /**
     * The peers at whose address a different node has answered, each with a sentence that says so.
     */
    private final Map<NodeId, String> misdirections = new TreeMap<>();

    /** For each peer about which a warning was logged, the line to log once the problem is over. */
    private final Map<NodeId, String> closingLines = new TreeMap<>();

    RingMismatchTracker(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Records that a peer refused requests; {@code description} describes both rings. */
    void refused(NodeId peer, String description) {
        long now = nanoClock.getAsLong();
        Long first = firstRefusalNanos.putIfAbsent(peer, now);
        if (first == null || now - first < WARN_AFTER_NANOS || closingLines.containsKey(peer)) {
            return;
        }
        String misdirection = misdirections.get(peer);
        if (misdirection == null) {
            LOG.warn(
                    "{}. The nodes refuse each other's requests until their rings are equal.",
                    description);
            closingLines.put(peer, peer + " now has the same ring as this node.");
        } else {
            LOG.warn("{}, and restart each node that runs with other addresses.", misdirection);
            closingLines.put(peer, peer + " answers at its address now.");
        }
    }

    /** Records that another node has answered at the address of a peer. */
    void misdirected(NodeId peer, String description) {
        if (firstRefusalNanos.containsKey(peer)) {
            misdirections.put(peer, description);
        }
    }

    void accepted(NodeId peer) {
        if (firstRefusalNanos.containsKey(peer)) {
            if (closingLines.containsKey(peer)) {
                LOG.info("{}", closingLines.get(peer));
            }
            forget(peer);
        }
    }

    void forget(NodeId peer) {
        firstRefusalNanos.remove(peer);
        misdirections.remove(peer);
        closingLines.remove(peer);
    }

    Set<NodeId> peers() {
        return new TreeSet<>(firstRefusalNanos.keySet());
    }
}
