package dev.minidynamo.server.metrics;

import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus.ConditionalWrites;
import dev.minidynamo.store.coordinator.CoordinatorStatus.ModeStatus;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.LogStatus;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The metrics of a node: its operations, its store and its clocks. */
final class NodeMetrics {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MILLIS_PER_SECOND = 1e3;

    private static final MetricDefinition OPERATIONS =
            new MetricDefinition(
                    "dynamo.operations",
                    "operations",
                    "Reads and writes coordinated by this node, by outcome and mode");
    private static final MetricDefinition CONDITIONAL_WRITES =
            new MetricDefinition(
                    "dynamo.conditional.writes",
                    "writes",
                    "Writes with a condition coordinated by this node, by outcome");
    private static final MetricDefinition KEYS =
            new MetricDefinition(
                    "dynamo.keys",
                    "keys",
                    "Keys in the store: live, deleted (tombstone) or expired");
    private static final MetricDefinition LOG_BYTES =
            new MetricDefinition(
                    "dynamo.log",
                    "bytes",
                    "Bytes of the store's log that are still needed (live) or obsolete"
                            + " (dead)");
    private static final MetricDefinition SYNC_LATENCY =
            new MetricDefinition(
                    "dynamo.log.force.latency",
                    "seconds",
                    "Duration of the latest syncs of the log to disk");

    private NodeMetrics() {}

    static void register(MeterRegistry registry, NodeStatusSampler sampler) {
        StatusMeterRegistrar<NodeStatus> node =
                new StatusMeterRegistrar<>(
                        registry, sampler, Tags.empty(), NodeStatusSample::status);
        for (QuorumMode mode : QuorumMode.values()) {
            Tags tags = Tags.of("mode", mode.name().toLowerCase(Locale.ROOT));
            operations(
                    new StatusMeterRegistrar<>(
                            registry,
                            sampler,
                            tags,
                            sample -> sample.status().coordinator().modes().get(mode.ordinal())));
        }
        coordinator(node.forPart(sample -> sample.status().coordinator()));
        conditionalWrites(
                node.forPart(sample -> sample.status().coordinator().conditionalWrites()));
        store(node.forPart(sample -> sample.status().store()));
        log(node.forPart(sample -> sample.status().store().log()));
        clocks(node.forPart(sample -> sample.status().clock()));
        synchronisation(node);
    }

    private static void operations(StatusMeterRegistrar<ModeStatus> mode) {
        operation(mode, "write", "written", ModeStatus::written);
        operation(mode, "write", "rejected", ModeStatus::rejected);
        operation(mode, "write", "indeterminate", ModeStatus::indeterminate);
        operation(mode, "write", "disk full", ModeStatus::diskFull);
        operation(mode, "read", "answered", ModeStatus::answered);
        operation(mode, "read", "unavailable", ModeStatus::unavailable);
        operation(mode, "list", "answered", ModeStatus::listed);
        operation(mode, "list", "unavailable", ModeStatus::listsUnavailable);
    }

    private static void operation(
            StatusMeterRegistrar<ModeStatus> mode,
            String operation,
            String outcome,
            ToDoubleFunction<ModeStatus> count) {
        mode.counter(OPERATIONS, count, "operation", operation, "outcome", outcome);
    }

    private static void coordinator(StatusMeterRegistrar<CoordinatorStatus> coordinator) {
        coordinator.counter(
                new MetricDefinition(
                        "dynamo.read.repairs", "repairs", "Stale replicas repaired by reads"),
                CoordinatorStatus::repairs);
        coordinator.counter(
                new MetricDefinition(
                        "dynamo.skipped.read.repairs",
                        "repairs",
                        "Repairs left to anti-entropy because too many were in progress"),
                CoordinatorStatus::repairsSkipped);
        coordinator.counter(
                new MetricDefinition(
                        "dynamo.restamped.writes",
                        "writes",
                        "Always 0; kept for existing dashboards"),
                _ -> 0);
        coordinator.gauge(
                new MetricDefinition(
                        "dynamo.unfinished.requests",
                        "bytes",
                        "Bytes of values in unfinished requests"),
                CoordinatorStatus::inFlightBytes);
        coordinator.gauge(
                new MetricDefinition(
                        "dynamo.waiting", "requests", "Reads and lists that wait for a change"),
                CoordinatorStatus::waiting);
    }

    private static void conditionalWrites(StatusMeterRegistrar<ConditionalWrites> writes) {
        writes.counter(CONDITIONAL_WRITES, ConditionalWrites::written, "outcome", "written");
        writes.counter(
                CONDITIONAL_WRITES,
                ConditionalWrites::conditionFailed,
                "outcome",
                "condition failed");
        writes.counter(CONDITIONAL_WRITES, ConditionalWrites::rejected, "outcome", "rejected");
        writes.counter(
                CONDITIONAL_WRITES, ConditionalWrites::indeterminate, "outcome", "indeterminate");
    }

    private static void store(StatusMeterRegistrar<StoreStatus> store) {
        store.gauge(KEYS, StoreStatus::liveKeys, "state", "live");
        store.gauge(KEYS, StoreStatus::tombstones, "state", "tombstone");
        store.gauge(KEYS, StoreStatus::expired, "state", "expired");
        store.gauge(LOG_BYTES, StoreStatus::liveBytes, "state", "live");
        store.gauge(LOG_BYTES, StoreStatus::deadBytes, "state", "dead");
        store.gauge(
                new MetricDefinition(
                        "dynamo.damaged.leaves",
                        "leaves",
                        "Damaged ranges of keys that have not been repaired yet"),
                StoreStatus::damagedLeaves);
        store.gauge(
                new MetricDefinition(
                        "dynamo.snapshot.age", "seconds", "Time since the last index snapshot"),
                status -> age(status.snapshot().atMillis()));
        store.gauge(
                new MetricDefinition(
                        "dynamo.recovery",
                        "seconds",
                        "Time that recovering the store took at the last start"),
                status -> status.start().millis() / MILLIS_PER_SECOND);
        store.gauge(
                new MetricDefinition(
                        "dynamo.key.memory", "bytes", "Memory used by the index of keys"),
                StoreStatus::indexBytes);
        store.gauge(
                new MetricDefinition(
                        "dynamo.key.memory.dead",
                        "bytes",
                        "Memory of the index that deleted and expired keys take"),
                StoreStatus::deadIndexBytes);
        store.gauge(
                new MetricDefinition(
                        "dynamo.key.memory.limit",
                        "bytes",
                        "Memory limit of the index; new keys are refused beyond it"),
                StoreStatus::indexBytesMost);
    }

    private static double age(long atMillis) {
        return atMillis == 0
                ? Double.NaN
                : (System.currentTimeMillis() - atMillis) / MILLIS_PER_SECOND;
    }

    private static void log(StatusMeterRegistrar<LogStatus> log) {
        log.gauge(
                new MetricDefinition("dynamo.log.segments", "segments", "Files of the store's log"),
                LogStatus::segments);
        log.gauge(
                SYNC_LATENCY,
                status -> status.syncP50Nanos() / NANOS_PER_SECOND,
                "quantile",
                "0.5");
        log.gauge(
                SYNC_LATENCY,
                status -> status.syncP99Nanos() / NANOS_PER_SECOND,
                "quantile",
                "0.99");
        log.gauge(
                new MetricDefinition(
                        "dynamo.disk.full",
                        "boolean",
                        "1 while writes are refused because the disk is full"),
                status -> status.spaceShort() ? 1 : 0);
        log.counter(
                new MetricDefinition(
                        "dynamo.log.forces", "forces", "Syncs of the store's log to disk"),
                LogStatus::syncs);
        log.counter(
                new MetricDefinition(
                        "dynamo.log.records", "records", "Records appended to the store's log"),
                LogStatus::appended);
    }

    private static void clocks(StatusMeterRegistrar<NodeStatus.ClockStatus> clock) {
        clock.gauge(
                new MetricDefinition(
                        "dynamo.clock.offset",
                        "seconds",
                        "Offset of this node's clock from the majority's;"
                                + " positive if it is ahead"),
                status -> status.offsetMillis() / MILLIS_PER_SECOND);
        clock.gauge(
                new MetricDefinition(
                        "dynamo.hlc.drift",
                        "seconds",
                        "Lead of the hybrid logical clock over this node's clock"),
                NodeMetrics::hlcDrift);
    }

    private static double hlcDrift(NodeStatus.ClockStatus clock) {
        long ahead = clock.hlc() - Version.timestampOf(clock.wallMillis());
        return Math.max(0, ahead / (double) Version.timestampOf(1)) / MILLIS_PER_SECOND;
    }

    private static void synchronisation(StatusMeterRegistrar<NodeStatus> node) {
        node.gauge(
                new MetricDefinition(
                        "dynamo.synchronised",
                        "boolean",
                        "1 if this node's replica counts toward read quorums"),
                status -> status.synchronised() ? 1 : 0);
        node.gauge(
                new MetricDefinition(
                        "dynamo.strays",
                        "keys",
                        "Copies of keys, ballots and proposals that this node no longer owns"),
                status -> status.antiEntropy().strays());
        node.gauge(
                new MetricDefinition(
                        "dynamo.pending",
                        "partitions",
                        "Partitions that this node owns but has not received completely"),
                status -> status.antiEntropy().partitionsToSynchronise());
        node.gauge(
                new MetricDefinition(
                        "dynamo.ring",
                        "changes",
                        "Number of changes of the ring, by added and removed members"),
                NodeStatus::ringEpoch);
    }
}
