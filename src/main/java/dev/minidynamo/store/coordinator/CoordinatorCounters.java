package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.CoordinatorStatus.Latency;
import dev.minidynamo.store.coordinator.CoordinatorStatus.ModeStatus;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.ports.LatencyWindow;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;

/** The counters for {@link CoordinatorStatus}. They are used only on the event loop. */
public final class CoordinatorCounters {

    private final LatencyWindow readLatency = new LatencyWindow();
    private final LatencyWindow writeLatency = new LatencyWindow();
    private final List<OfMode> modes =
            Arrays.stream(QuorumMode.values()).map(_ -> new OfMode()).toList();
    long repairs;
    long repairsSkipped;
    private IntSupplier waitingClients = () -> 0;

    private CoordinatorStatus.ConditionalWrites conditionalWrites =
            CoordinatorStatus.ConditionalWrites.NONE;

    private static final class OfMode {

        private final LatencyHistogram.Running reads = new LatencyHistogram.Running();
        private final LatencyHistogram.Running writes = new LatencyHistogram.Running();
        private long written;
        private long rejected;
        private long indeterminate;
        private long diskFull;
        private long answered;
        private long unavailable;
        private long listed;
        private long listsUnavailable;

        ModeStatus status(QuorumMode mode) {
            return new ModeStatus(
                    mode,
                    written,
                    rejected,
                    indeterminate,
                    diskFull,
                    answered,
                    unavailable,
                    listed,
                    listsUnavailable,
                    reads.now(),
                    writes.now());
        }
    }

    void rollLatencies() {
        readLatency.roll();
        writeLatency.roll();
    }

    void countWrite(QuorumMode mode, WriteOutcome outcome, long nanos) {
        OfMode counts = modes.get(mode.ordinal());
        counts.writes.record(nanos);
        switch (outcome) {
            case WriteOutcome.Written _ -> counts.written++;
            case WriteOutcome.Rejected _, WriteOutcome.Conflict _ -> {
                counts.rejected++;
                return; // a rejection says nothing about how long writes take
            }
            case WriteOutcome.ConditionFailed _ ->
                    throw new IllegalArgumentException("it counts only as a conditional write");
            case WriteOutcome.Indeterminate _, WriteOutcome.Unsettled _ -> counts.indeterminate++;
            case WriteOutcome.DiskFull _ -> counts.diskFull++;
        }
        writeLatency.record(nanos);
    }

    /**
     * Counts a conditional write, and counts it as a strict write too unless its condition was
     * false. A false condition is an ordinary answer, so it must not count among the failed writes.
     */
    public void countConditionalWrite(WriteOutcome outcome, long nanos) {
        conditionalWrites = conditionalWrites.plus(outcome);
        if (!(outcome instanceof WriteOutcome.ConditionFailed)) {
            countWrite(QuorumMode.STRICT, outcome, nanos);
        }
    }

    void countRead(QuorumMode mode, ReadOutcome outcome, long nanos) {
        OfMode counts = modes.get(mode.ordinal());
        counts.reads.record(nanos);
        readLatency.record(nanos);
        if (outcome instanceof ReadOutcome.Unavailable) {
            counts.unavailable++;
        } else {
            counts.answered++;
        }
    }

    public void countList(QuorumMode mode, boolean listed) {
        OfMode counts = modes.get(mode.ordinal());
        if (listed) {
            counts.listed++;
        } else {
            counts.listsUnavailable++;
        }
    }

    /** Sets the source of the number of clients that wait for a change. */
    public void watchWaitingClients(IntSupplier clients) {
        waitingClients = clients;
    }

    CoordinatorStatus status(long inFlightBytes) {
        List<ModeStatus> statuses =
                Arrays.stream(QuorumMode.values())
                        .map(m -> modes.get(m.ordinal()).status(m))
                        .toList();
        return new CoordinatorStatus(
                sum(statuses, ModeStatus::written),
                sum(statuses, ModeStatus::rejected),
                sum(statuses, mode -> mode.indeterminate() + mode.diskFull()),
                sum(statuses, ModeStatus::answered),
                sum(statuses, ModeStatus::unavailable),
                repairs,
                repairsSkipped,
                inFlightBytes,
                waitingClients.getAsInt(),
                latency(readLatency),
                latency(writeLatency),
                statuses,
                conditionalWrites);
    }

    private static Latency latency(LatencyWindow window) {
        return new Latency(window.count(), window.micros(50), window.micros(99));
    }

    private static long sum(List<ModeStatus> modes, ToLongFunction<ModeStatus> count) {
        return modes.stream().mapToLong(count).sum();
    }
}
