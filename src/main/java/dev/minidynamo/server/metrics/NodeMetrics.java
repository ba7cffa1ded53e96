package dev.minidynamo.server.metrics;

import dev.minidynamo.store.coordinator.CoordinatorStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus.ModeStatus;
import dev.minidynamo.store.coordinator.Mode;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.LogStatus;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The metrics of a node: its operations, its store and its clocks. */
final class NodeMetrics {

    private static final double NANOS = 1e9;
    private static final double MILLIS = 1e3;

    private static final Metric OPERATIONS =
            new Metric(
                    "dynamo.operations",
                    "operations",
                    "Reads and writes coordinated by this node, by outcome and mode");
    private static final Metric KEYS =
            new Metric("dynamo.keys", "keys", "Keys in the store, live or deleted (tombstone)");
    private static final Metric LOG_BYTES =
            new Metric(
                    "dynamo.log",
                    "bytes",
                    "Bytes of the store's log that are still needed (live) or obsolete"
                            + " (dead)");
    private static final Metric SYNC_LATENCY =
            new Metric(
                    "dynamo.log.force.latency",
                    "seconds",
                    "Duration of the latest syncs of the log to disk");

    private NodeMetrics() {}

    static void register(MeterRegistry registry, Samples samples) {
        Meters<NodeStatus> node = new Meters<>(registry, samples, Tags.empty(), Sample::status);
        for (Mode mode : Mode.values()) {
            Tags tags = Tags.of("mode", mode.name().toLowerCase(Locale.ROOT));
            operations(
                    new Meters<>(
                            registry,
                            samples,
                            tags,
                            sample -> sample.status().coordinator().modes().get(mode.ordinal())));
        }
        coordinator(node.of(sample -> sample.status().coordinator()));
        store(node.of(sample -> sample.status().store()));
        log(node.of(sample -> sample.status().store().log()));
        clocks(node.of(sample -> sample.status().clock()));
        synchronisation(node);
    }

    private static void operations(Meters<ModeStatus> mode) {
        operation(mode, "write", "written", ModeStatus::written);
        operation(mode, "write", "rejected", ModeStatus::rejected);
        operation(mode, "write", "indeterminate", ModeStatus::indeterminate);
        operation(mode, "write", "disk full", ModeStatus::diskFull);
        operation(mode, "read", "answered", ModeStatus::answered);
        operation(mode, "read", "unavailable", ModeStatus::unavailable);
    }

    private static void operation(
            Meters<ModeStatus> mode,
            String operation,
            String outcome,
            ToDoubleFunction<ModeStatus> count) {
        mode.counter(OPERATIONS, count, "operation", operation, "outcome", outcome);
    }

    private static void coordinator(Meters<CoordinatorStatus> coordinator) {
        coordinator.counter(
                new Metric("dynamo.read.repairs", "repairs", "Stale replicas repaired by reads"),
                CoordinatorStatus::repairs);
        coordinator.counter(
                new Metric(
                        "dynamo.skipped.read.repairs",
                        "repairs",
                        "Repairs left to anti-entropy because too many were in progress"),
                CoordinatorStatus::repairsSkipped);
        coordinator.counter(
                new Metric(
                        "dynamo.restamped.writes",
                        "writes",
                        "Always 0; kept for existing dashboards"),
                _ -> 0);
        coordinator.gauge(
                new Metric(
                        "dynamo.unfinished.requests",
                        "bytes",
                        "Bytes of values in unfinished requests"),
                CoordinatorStatus::inFlightBytes);
    }

    private static void store(Meters<StoreStatus> store) {
        store.gauge(KEYS, StoreStatus::liveKeys, "state", "live");
        store.gauge(KEYS, StoreStatus::tombstones, "state", "tombstone");
        store.gauge(LOG_BYTES, StoreStatus::liveBytes, "state", "live");
        store.gauge(LOG_BYTES, StoreStatus::deadBytes, "state", "dead");
        store.gauge(
                new Metric(
                        "dynamo.damaged.leaves",
                        "leaves",
                        "Damaged ranges of keys that have not been repaired yet"),
                StoreStatus::damagedLeaves);
        store.gauge(
                new Metric("dynamo.snapshot.age", "seconds", "Time since the last index snapshot"),
                status -> age(status.snapshot().atMillis()));
        store.gauge(
                new Metric(
                        "dynamo.recovery",
                        "seconds",
                        "Time that recovering the store took at the last start"),
                status -> status.start().millis() / MILLIS);
        store.gauge(
                new Metric("dynamo.key.memory", "bytes", "Memory used by the index of keys"),
                StoreStatus::indexBytes);
        store.gauge(
                new Metric(
                        "dynamo.key.memory.limit",
                        "bytes",
                        "Memory limit of the index; new keys are refused beyond it"),
                StoreStatus::indexBytesMost);
    }

    private static double age(long atMillis) {
        return atMillis == 0 ? Double.NaN : (System.currentTimeMillis() - atMillis) / MILLIS;
    }

    private static void log(Meters<LogStatus> log) {
        log.gauge(
                new Metric("dynamo.log.segments", "segments", "Files of the store's log"),
                LogStatus::segments);
        log.gauge(SYNC_LATENCY, status -> status.syncP50Nanos() / NANOS, "quantile", "0.5");
        log.gauge(SYNC_LATENCY, status -> status.syncP99Nanos() / NANOS, "quantile", "0.99");
        log.gauge(
                new Metric(
                        "dynamo.disk.full",
                        "boolean",
                        "1 while writes are refused because the disk is full"),
                status -> status.spaceShort() ? 1 : 0);
        log.counter(
                new Metric("dynamo.log.forces", "forces", "Syncs of the store's log to disk"),
                LogStatus::syncs);
        log.counter(
                new Metric("dynamo.log.records", "records", "Records appended to the store's log"),
                LogStatus::appended);
    }

    private static void clocks(Meters<NodeStatus.ClockStatus> clock) {
        clock.gauge(
                new Metric(
                        "dynamo.clock.offset",
                        "seconds",
                        "Offset of this node's clock from the majority's;"
                                + " positive if it is ahead"),
                status -> status.offsetMillis() / MILLIS);
        clock.gauge(
                new Metric(
                        "dynamo.hlc.drift",
                        "seconds",
                        "Lead of the hybrid logical clock over this node's clock"),
                NodeMetrics::hlcDrift);
    }

    private static double hlcDrift(NodeStatus.ClockStatus clock) {
        long ahead = clock.hlc() - Version.timestampOf(clock.wallMillis());
        return Math.max(0, ahead / (double) Version.timestampOf(1)) / MILLIS;
    }

    private static void synchronisation(Meters<NodeStatus> node) {
        node.gauge(
                new Metric(
                        "dynamo.synchronised",
                        "boolean",
                        "1 if this node's replica counts toward read quorums"),
                status -> status.synchronised() ? 1 : 0);
        node.gauge(
                new Metric(
                        "dynamo.strays",
                        "keys",
                        "Copies of keys on this node that it no longer owns"),
                status -> status.antiEntropy().strays());
        node.gauge(
                new Metric(
                        "dynamo.pending",
                        "partitions",
                        "Partitions that this node owns but has not received completely"),
                status -> status.antiEntropy().partitionsToSynchronise());
        node.gauge(
                new Metric(
                        "dynamo.ring",
                        "changes",
                        "Number of changes of the ring, by added and removed members"),
                NodeStatus::ringEpoch);
    }
}
