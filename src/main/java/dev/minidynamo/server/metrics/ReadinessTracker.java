package dev.minidynamo.server.metrics;

import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus.Peer;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

import java.util.List;

/**
 * Whether clients should send requests to this node.
 *
 * <p>A node that has just started is not ready until it may answer reads itself, and R nodes may
 * answer strict reads. In a rolling restart, Kubernetes waits for this before it restarts the next
 * node. If a peer is down, these conditions might never be met, so the node then becomes ready
 * without them. This also lets the first node of a new cluster become ready alone.
 *
 * <p>A node that was ready stays ready when others fail, because no other node could serve its
 * clients better. It ceases to be ready before it stops or leaves the ring.
 */
final class ReadinessTracker implements HealthIndicator {

    private final NodeStatusSampler sampler;
    private final ApplicationAvailability availability;
    private final LocalNodeRingView ringView;
    private volatile boolean caughtUp;

    ReadinessTracker(
            NodeStatusSampler sampler,
            ApplicationAvailability availability,
            LocalNodeRingView ringView) {
        this.sampler = sampler;
        this.availability = availability;
        this.ringView = ringView;
    }

    @Override
    public Health health() {
        NodeStatusSample sample = sampler.latestUnlessHung();
        if (sample == null) {
            return Health.down().withDetail("why", NodeHealthIndicators.LOOP_NOT_ANSWERING).build();
        }
        if (availability.getReadinessState() != ReadinessState.ACCEPTING_TRAFFIC) {
            return notReady("The node is stopping.");
        }
        if (!sample.accepted()) {
            String bypassed = ringView.bypassProblem();
            return notReady(bypassed.isEmpty() ? "The node is no member of the ring." : bypassed);
        }
        if (ringView.isLeaving()) {
            return notReady("The node is leaving the ring.");
        }
        caughtUp = caughtUp || hasCaughtUp(sample, ringView.config().r());
        return caughtUp ? Health.up().build() : notReady("Strict reads are not possible yet.");
    }

    private static Health notReady(String why) {
        return Health.outOfService().withDetail("why", why).build();
    }

    static boolean hasCaughtUp(NodeStatusSample sample, int r) {
        List<Peer> peers = sample.status().failureDetector().peers();
        if (peers.stream().anyMatch(peer -> peer.liveness() == Liveness.DOWN)) {
            return true;
        }
        long answering =
                peers.stream()
                        .filter(peer -> peer.liveness() == Liveness.UP && peer.synchronised())
                        .filter(peer -> !sample.mismatchedPeers().contains(peer.id()))
                        .count();
        return sample.status().synchronised() && answering + 1 >= r;
    }
}
