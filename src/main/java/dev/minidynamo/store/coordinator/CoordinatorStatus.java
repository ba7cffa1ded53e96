package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.QuorumMode;

import java.util.List;

/**
 * The coordinator's counters since the node started, its recent latencies, and its current memory
 * use.
 *
 * @param indeterminate the number of failed writes that may still become visible, including those
 *     that failed because of full disks
 * @param repairsSkipped the number of background repairs that were left to anti-entropy, because
 *     too many were under way
 * @param waiting the number of clients that wait for a change; 0 from older nodes
 */
public record CoordinatorStatus(
        long written,
        long rejected,
        long indeterminate,
        long reads,
        long readsUnavailable,
        long repairs,
        long repairsSkipped,
        long inFlightBytes,
        int waiting,
        Latency readLatency,
        Latency writeLatency,
        List<ModeStatus> modes) {

    /**
     * The latency of reads or writes, without rejected writes. The percentiles cover the last
     * seconds; the count covers the time since the node started.
     */
    public record Latency(long count, long p50Micros, long p99Micros) {}

    /** The numbers of operations that clients requested in one {@link QuorumMode}, by outcome. */
    public record ModeStatus(
            QuorumMode mode,
            long written,
            long rejected,
            long indeterminate,
            long diskFull,
            long answered,
            long unavailable,
            long listed,
            long listsUnavailable,
            LatencyHistogram readLatency,
            LatencyHistogram writeLatency) {}
}
