package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonIgnore;

import dev.minidynamo.store.ClusterStanding;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.NodeStatus.ClockStatus;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.storage.StoreStatus;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * {@code /debug/status}: the state of a node.
 *
 * @param version null only in the dashboard's report of a node that has never answered
 * @param commit the commit of the node's build; null if it is unknown
 * @param notReadyBecause why the readiness probe fails; empty if it passes
 * @param unsaved whether the ring, the cluster's id or the progress of catching up is not yet on
 *     disk
 * @param ringEpoch the epoch of the ring, which grows with each change
 * @param nodesFileDifference how the node's {@code nodes.json} differs from what the cluster uses;
 *     empty if it does not differ
 * @param links the active link faults, by peer
 * @param pendingPartitions the ranges of partitions that the node owns but may not answer for yet,
 *     because some of their data may be missing; each as its first and last partition
 * @param mode the default mode of requests
 */
public record NodeReport(
        NodeId node,
        String cluster,
        @Nullable String version,
        @Nullable String commit,
        long startedMillis,
        boolean synchronised,
        String notReadyBecause,
        ClusterStanding standing,
        boolean unsaved,
        String ringFingerprint,
        long ringEpoch,
        ClockStatus clock,
        StoreStatus store,
        HintStatus hints,
        AntiEntropyStatus antiEntropy,
        CoordinatorStatus coordinator,
        FailureDetectorStatus peers,
        List<NodeProblem> problems,
        String nodesFileDifference,
        List<NodeEvent> events,
        Map<String, Link> links,
        @Nullable List<List<Integer>> pendingPartitions,
        @Nullable String mode,
        @Nullable DiskSpace disk) {

    /** The file system that has the node's data folder. */
    public record DiskSpace(long freeBytes, long totalBytes) {}

    /** A fault on the link to a peer. */
    public record Link(boolean drop, int delayMillis, int lossPercent, long leftMillis) {

        public static final Link CUT = new Link(true, 0, 0, 0);
    }

    /** Returns the version that the node runs, or null if it has never answered. */
    public @Nullable BuildVersion build() {
        return version == null ? null : new BuildVersion(version, commit);
    }

    /** Returns the ranges of set bits, each as its first and last bit. */
    public static List<List<Integer>> ranges(BitSet bits) {
        List<List<Integer>> ranges = new ArrayList<>();
        for (int first = bits.nextSetBit(0); first >= 0; ) {
            int end = bits.nextClearBit(first);
            ranges.add(List.of(first, end - 1));
            first = bits.nextSetBit(end);
        }
        return ranges;
    }

    /** Returns the partitions that the node owns but may not answer for yet. */
    public BitSet pending() {
        BitSet pending = new BitSet();
        if (pendingPartitions != null) {
            pendingPartitions.forEach(range -> pending.set(range.getFirst(), range.getLast() + 1));
        }
        return pending;
    }

    /**
     * Whether the node's replica answers sloppy reads or, if {@code sloppy} is false, strict reads.
     * The result does not apply to its {@link #pending} partitions.
     */
    public boolean answersReads(boolean sloppy) {
        return synchronised
                || Stream.of(ReadEligibility.values())
                        .anyMatch(state ->
                                state.allows(sloppy)
                                        && state.name()
                                                .equalsIgnoreCase(
                                                        antiEntropy.notSynchronisedBecause()));
    }

    /** Whether the node has just started with a used folder, and has not heard its peers yet. */
    @JsonIgnore
    public boolean isUnchecked() {
        return ReadEligibility.UNCHECKED
                .name()
                .equalsIgnoreCase(antiEntropy.notSynchronisedBecause());
    }

    public boolean hasFolderOfOtherCluster() {
        return standing == ClusterStanding.OTHER_CLUSTER;
    }

    public boolean hasProblem(String subject) {
        return problems.stream().anyMatch(problem -> problem.subject().equals(subject));
    }

    /** Returns the members that are down, and from which this node may need data to catch up. */
    public List<NodeId> waitsFor() {
        return antiEntropy.waitsFor();
    }

    public long hintsFor(String target) {
        return statusOfHintsFor(target).mapToLong(HintStatus.Target::count).sum();
    }

    /** Like {@link #hintsFor}, but without ballots and proposals. */
    public long clientHintsFor(String target) {
        return statusOfHintsFor(target).mapToLong(HintStatus.Target::clientKeys).sum();
    }

    private Stream<HintStatus.Target> statusOfHintsFor(String target) {
        return hints.targets().stream().filter(status -> status.target().value().equals(target));
    }

    /**
     * Returns how many keys differed between this node and its peers, in the last comparison with
     * each peer.
     */
    public long differing() {
        return antiEntropy.peers().stream().mapToLong(AntiEntropyStatus.Peer::differing).sum();
    }

    /** Whether this node suspects or believes that a peer is down. */
    public boolean suspects(String peer) {
        return liveness(peers, peer) != Liveness.UP;
    }

    /** Whether this node believes that a peer is down. */
    public boolean considersDown(String peer) {
        return liveness(peers, peer) == Liveness.DOWN;
    }

    /** Returns the state of a peer as a node sees it; a node sees itself as up. */
    public static Liveness liveness(FailureDetectorStatus failureDetector, String peer) {
        return failureDetector.peers().stream()
                .filter(status -> status.id().value().equals(peer))
                .map(FailureDetectorStatus.Peer::liveness)
                .findFirst()
                .orElse(Liveness.UP);
    }
}
