package dev.minidynamo.server.metrics;

import dev.minidynamo.server.replication.PeerTrafficStats;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;
import dev.minidynamo.store.model.NodeId;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The metrics of a node about each of its peers: hints, liveness, queues and differences. */
final class PeerMetrics {

    private static final String PEER = "peer";
    private static final double MILLIS_PER_SECOND = 1e3;
    private static final MetricDefinition HINTS =
            new MetricDefinition("dynamo.processed.hints", "hints", "Hints for a peer, by outcome");
    private static final MetricDefinition TRANSFERRED =
            new MetricDefinition(
                    "dynamo.antientropy.keys",
                    "keys",
                    "Keys that anti-entropy copied from a peer (pulled) or to it (pushed)");

    private static final MetricDefinition BATCH_BYTES =
            new MetricDefinition(
                    "dynamo.peer",
                    "bytes",
                    "Bytes of the batches sent to a peer and of its answers");

    private final MeterRegistry registry;
    private final NodeStatusSampler sampler;
    private final Set<NodeId> known = new TreeSet<>();

    PeerMetrics(MeterRegistry registry, NodeStatusSampler sampler) {
        this.registry = registry;
        this.sampler = sampler;
    }

    /** Registers the metrics of these peers, and removes the metrics of all other peers. */
    synchronized void setPeers(Collection<NodeId> peers) {
        known.stream().filter(peer -> !peers.contains(peer)).forEach(this::remove);
        known.retainAll(peers);
        peers.stream().filter(known::add).forEach(this::add);
    }

    private void remove(NodeId peer) {
        registry.getMeters().stream()
                .filter(meter -> peer.value().equals(meter.getId().getTag(PEER)))
                .forEach(registry::remove);
    }

    private void add(NodeId peer) {
        StatusMeterRegistrar<PeerTrafficStats> meters =
                new StatusMeterRegistrar<>(
                        registry,
                        sampler,
                        Tags.of(PEER, peer.value()),
                        sample -> sample.traffic().get(peer));
        traffic(meters);
        liveness(
                meters.forPart(sample -> {
                    List<FailureDetectorStatus.Peer> statuses =
                            sample.status().failureDetector().peers();
                    return find(statuses, status -> status.id().equals(peer));
                }));
        hints(
                meters.forPart(sample ->
                        find(
                                sample.status().hints().targets(),
                                status -> status.target().equals(peer))));
        antiEntropy(
                meters.forPart(sample ->
                        find(
                                sample.status().antiEntropy().peers(),
                                status -> status.id().equals(peer))));
    }

    private static <T> @Nullable T find(List<T> statuses, Predicate<T> wanted) {
        return statuses.stream().filter(wanted).findFirst().orElse(null);
    }

    private static void traffic(StatusMeterRegistrar<PeerTrafficStats> meters) {
        meters.gauge(
                new MetricDefinition("dynamo.queue", "bytes", "Bytes waiting to be sent to a peer"),
                PeerTrafficStats::queuedBytes);
        meters.counter(
                new MetricDefinition(
                        "dynamo.peer.batches", "batches", "Batches that a peer answered"),
                PeerTrafficStats::batches);
        meters.counter(
                new MetricDefinition(
                        "dynamo.peer.requests",
                        "requests",
                        "Requests that a peer answered; a batch carries one or more"),
                PeerTrafficStats::requests);
        meters.counter(BATCH_BYTES, PeerTrafficStats::sentBytes, "direction", "sent");
        meters.counter(BATCH_BYTES, PeerTrafficStats::receivedBytes, "direction", "received");
    }

    private static void liveness(StatusMeterRegistrar<FailureDetectorStatus.Peer> meters) {
        meters.gauge(
                new MetricDefinition(
                        "dynamo.peer.phi",
                        "phi",
                        "Suspicion that a peer is down: a suspicion of 1 is wrong"
                                + " once in 10 times, 2 once in 100"),
                FailureDetectorStatus.Peer::phi);
        meters.gauge(
                new MetricDefinition(
                        "dynamo.peer.up", "boolean", "1 if this node considers the peer up"),
                peer -> peer.liveness() == FailureDetector.Liveness.UP ? 1 : 0);
        meters.gauge(
                new MetricDefinition(
                        "dynamo.peer.silence",
                        "seconds",
                        "Time since the last message from a peer"),
                peer -> peer.silentMillis() / MILLIS_PER_SECOND);
        meters.gauge(
                new MetricDefinition(
                        "dynamo.peer.round.trip", "seconds", "Round trip of a peer's heartbeats"),
                peer -> peer.roundTripMillis() / MILLIS_PER_SECOND);
        meters.gauge(
                new MetricDefinition(
                        "dynamo.peer.clock.offset",
                        "seconds",
                        "Lead of a peer's clock over this node's clock"),
                peer -> peer.clockOffsetMillis() / MILLIS_PER_SECOND);
    }

    private static void hints(StatusMeterRegistrar<HintStatus.Target> meters) {
        meters.gauge(
                new MetricDefinition(
                        "dynamo.hints",
                        "hints",
                        "Hints held for a peer, including ballots and proposals"),
                HintStatus.Target::count);
        meters.gauge(
                new MetricDefinition("dynamo.hint", "bytes", "Bytes of the hints held for a peer"),
                HintStatus.Target::bytes);
        meters.gauge(
                new MetricDefinition(
                        "dynamo.hint.oldest", "seconds", "Age of the oldest hint held for a peer"),
                target -> target.oldestAgeMillis() / MILLIS_PER_SECOND);
        meters.counter(HINTS, HintStatus.Target::stored, "outcome", "stored");
        meters.counter(HINTS, HintStatus.Target::delivered, "outcome", "delivered");
        meters.counter(HINTS, HintStatus.Target::expired, "outcome", "expired");
        meters.counter(HINTS, HintStatus.Target::overflowed, "outcome", "overflowed");
        meters.counter(HINTS, HintStatus.Target::damaged, "outcome", "damaged");
        meters.counter(HINTS, HintStatus.Target::refused, "outcome", "refused");
        meters.counter(HINTS, HintStatus.Target::failed, "outcome", "failed");
    }

    private static void antiEntropy(StatusMeterRegistrar<AntiEntropyStatus.Peer> meters) {
        meters.gauge(
                new MetricDefinition(
                        "dynamo.divergence",
                        "entries",
                        "Entries that differed from a peer's in the last comparison"),
                AntiEntropyStatus.Peer::differing);
        meters.counter(TRANSFERRED, AntiEntropyStatus.Peer::pulled, "direction", "pulled");
        meters.counter(TRANSFERRED, AntiEntropyStatus.Peer::pushed, "direction", "pushed");
        meters.counter(
                new MetricDefinition(
                        "dynamo.antientropy",
                        "bytes",
                        "Bytes exchanged with a peer for comparisons"),
                AntiEntropyStatus.Peer::bytes);
        meters.counter(
                new MetricDefinition(
                        "dynamo.antientropy.errors",
                        "errors",
                        "Comparisons with a peer that failed"),
                AntiEntropyStatus.Peer::errors);
    }
}
