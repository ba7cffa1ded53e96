package dev.minidynamo.server.admin;

import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.StoreStatus;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Creates the answers to {@code /debug/hints}, {@code /debug/ae} and {@code /debug/persist}. They
 * have the field names of the first version, so that old scripts keep working, and some newer
 * fields.
 */
final class DebugResponseBuilder {

    private DebugResponseBuilder() {}

    static Map<String, @Nullable Object> hints(HintStatus status) {
        Map<String, Long> counts = new LinkedHashMap<>();
        status.targets().forEach(target -> counts.put(target.target().value(), target.count()));
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("count", status.count());
        json.put("targets", counts);
        json.put("wal", "hints");
        json.put("bytes", status.bytes());
        json.put("wal_bytes", status.logBytes());
        json.put("paused", status.paused());
        json.put("enabled", !status.off());
        json.put("adopted", status.adopted());
        json.put("per_target", status.targets());
        return json;
    }

    static Map<String, @Nullable Object> antiEntropy(AntiEntropyStatus status) {
        NodeId lastPeer = status.lastPeer();
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("enabled", status.enabled());
        json.put("interval_ms", status.intervalMillis());
        json.put("max_per_tick", status.maxKeysPerRound());
        json.put("last_peer", lastPeer == null ? "" : lastPeer.value());
        json.put("last_run_unix", TimeUnit.MILLISECONDS.toSeconds(status.lastRunMillis()));
        json.put("last_dur_ms", status.lastDurationMillis());
        json.put("last_compared", status.lastCompared());
        json.put("last_pulled", status.lastPulled());
        json.put("total_pulled", status.totalPulled());
        json.put("total_errors", status.totalErrors());
        json.put("last_error", status.lastError());
        json.put("last_pushed", 0); // a round of anti-entropy only fetches keys
        json.put("total_pushed", status.totalPushed());
        json.put("synchronised", status.synchronised());
        json.put("not_synchronised_because", status.notSynchronisedBecause());
        json.put("partitions_to_synchronise", status.partitionsToSynchronise());
        json.put("waits_for", status.waitsFor());
        json.put("strays", status.strays());
        json.put("peers", status.peers());
        return json;
    }

    static Map<String, @Nullable Object> persistence(StoreStatus status, StoreOptions options) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("kv_wal", "kv");
        json.put("kv_snapshot", "kv");
        json.put("wal_ops", status.log().appended());
        json.put("wal_bytes", status.log().bytes());
        json.put("snapshot_tick", snapshotTick(options));
        json.put("keys", status.liveKeys());
        json.put("tombstones", status.tombstones());
        json.put("expired", status.expired());
        json.put("hidden_keys", status.hiddenKeys());
        json.put("key_memory_bytes", status.indexBytes());
        json.put("key_memory_limit_bytes", status.indexBytesMost());
        json.put("dead_entries_memory_bytes", status.deadIndexBytes());
        json.put("dead_entries_log_bytes", status.deadRecordBytes());
        json.put("segments", status.log().segments());
        json.put("live_bytes", status.liveBytes());
        json.put("dead_bytes", status.deadBytes());
        json.put("forces", status.log().syncs());
        json.put("force_p50_us", TimeUnit.NANOSECONDS.toMicros(status.log().syncP50Nanos()));
        json.put("force_p99_us", TimeUnit.NANOSECONDS.toMicros(status.log().syncP99Nanos()));
        json.put("disk_full", status.log().spaceShort());
        json.put("damaged_leaves", status.damagedLeaves());
        json.put("set_aside_values", status.setAside().values());
        json.put("set_aside_folder", status.setAside().folder());
        json.put("set_aside_command", status.setAside().command());
        json.put("snapshot", status.snapshot());
        json.put("compaction", status.compaction());
        json.put("recovery_ms", status.start().millis());
        json.put("start", status.start());
        return json;
    }

    static String snapshotTick(StoreOptions options) {
        String growth = "every " + options.maintenance().snapshotBytes() + " bytes of log";
        return options.maintenance().snapshotMillis() == Long.MAX_VALUE
                ? growth
                : growth + " and every " + options.maintenance().snapshotMillis() + " ms";
    }
}
