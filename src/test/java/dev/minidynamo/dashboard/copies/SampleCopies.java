package dev.minidynamo.dashboard.copies;

import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.LocalCopiesReport.Change;
import dev.minidynamo.api.LocalCopiesReport.Hint;
import dev.minidynamo.api.LocalCopiesReport.KeyState;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.LogSpaceMap;
import dev.minidynamo.store.storage.wal.RecoveryResult;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Builds what the nodes of a sample cluster report about their copies. */
public final class SampleCopies {

    private static final NodeId WRITER = new NodeId("n1");
    private static final LogSpaceMap EMPTY_LOG =
            JsonMapping.MAPPER.readValue(
                    "{\"sliceBytes\": 256, \"liveBytes\": []}", LogSpaceMap.class);
    private static final StoreStatus.Start FIRST_START =
            JsonMapping.MAPPER.readValue(
                    "{\"recovery\": {\"torn\": [], \"damage\": []}}", StoreStatus.Start.class);

    private final Map<String, Map<Key, KeyState>> nodes = new LinkedHashMap<>();
    private final Set<Key> keys = new LinkedHashSet<>();
    private final Map<String, StoreStatus.Start> starts = new LinkedHashMap<>();
    private final Map<String, LogSpaceMap> logs = new LinkedHashMap<>();
    private long changes;

    /** Gives nodes a copy that a client wrote some time ago; a null value is a delete. */
    public SampleCopies copy(String key, String value, long ageMillis, String... holders) {
        for (String node : holders) {
            Change change = new Change(++changes, Cause.CLIENT, WRITER, ageMillis);
            KeyState state = state(node, key);
            put(node, new KeyState(state.key(), cell(value, ageMillis), change, state.hints()));
        }
        return this;
    }

    /**
     * Gives a node a copy that a client wrote some time ago, and that a repair has just brought.
     */
    public SampleCopies repaired(String key, String value, long ageMillis, String node) {
        Change change = new Change(++changes, Cause.ANTI_ENTROPY, WRITER, 0);
        put(node, new KeyState(state(node, key).key(), cell(value, ageMillis), change, List.of()));
        return this;
    }

    public SampleCopies hint(
            String key, String value, long ageMillis, String keeper, String target) {
        KeyState state = state(keeper, key);
        List<Hint> hints = new ArrayList<>(state.hints());
        hints.add(new Hint(new NodeId(target), cell(value, ageMillis), null));
        put(keeper, new KeyState(state.key(), state.copy(), state.change(), hints));
        return this;
    }

    /**
     * Makes a node report that it has replayed records at its start. Unless {@code snapshotKeys} is
     * null, it has loaded a snapshot first.
     */
    public SampleCopies started(String node, Long snapshotKeys, long records) {
        RecoveryResult recovery = new RecoveryResult(records, 0, List.of(), List.of(), List.of());
        starts.put(node, new StoreStatus.Start(9, snapshotKeys, recovery, List.of()));
        return this;
    }

    /**
     * Makes a node report a log. A snapshot covers its first {@code inSnapshot} records; 0 means
     * that there is no snapshot.
     */
    public SampleCopies log(String node, long records, long inSnapshot) {
        Long mark = inSnapshot == 0 ? null : inSnapshot;
        long after = records - inSnapshot;
        logs.put(node, new LogSpaceMap(0, records, records, 0, 0, mark, after, 256, List.of()));
        return this;
    }

    private KeyState state(String node, String name) {
        Key key = Key.utf8(name);
        keys.add(key);
        return of(node).getOrDefault(key, new KeyState(key.bytes(), null, null, List.of()));
    }

    private void put(String node, KeyState state) {
        of(node).put(Key.of(state.key()), state);
    }

    private Map<Key, KeyState> of(String node) {
        return nodes.computeIfAbsent(node, _ -> new LinkedHashMap<>());
    }

    private static CellPreview cell(String value, long ageMillis) {
        Version version = new Version(Version.timestampOf(NOW - ageMillis), WRITER, 1);
        Cell cell =
                value == null
                        ? new Cell.Tombstone(version)
                        : new Cell.Live(
                                version, value.getBytes(StandardCharsets.UTF_8), "", Cell.NEVER);
        return CellPreview.of(cell, NOW);
    }

    /** Returns the cluster with these copies, and with a row for each of their keys. */
    public ClusterSnapshot in(ClusterSnapshot cluster) {
        Map<NodeId, LatestNodeCopiesReport> reports = new LinkedHashMap<>();
        cluster.nodes()
                .forEach(node -> {
                    List<KeyState> states = List.copyOf(of(node.id()).values());
                    LocalCopiesReport report =
                            new LocalCopiesReport(
                                    node.report().startedMillis(),
                                    states,
                                    true,
                                    0,
                                    logs.getOrDefault(node.id(), EMPTY_LOG),
                                    starts.getOrDefault(node.id(), FIRST_START));
                    reports.put(node.view().id(), LatestNodeCopiesReport.NONE.after(report, NOW));
                });
        ClusterCopies all = new ClusterCopies(reports, List.of());
        List<KeyCopyComparison> rows =
                keys.stream().map(key -> all.compare(key, cluster.ring())).toList();
        return new ClusterSnapshot(
                NOW,
                cluster.ring(),
                cluster.nodes(),
                cluster.links(),
                new ClusterCopies(reports, rows),
                0);
    }

    /** Lets a poller ask a node without a network. The answer is null if the node is silent. */
    public static void poll(
            CopyPoller poller,
            NodeId node,
            long nowMillis,
            Function<LocalCopiesReport.Query, LocalCopiesReport> route) {
        poller.update(
                node, nowMillis, route.apply(poller.query()), LatestNodeCopiesReport.Status.SILENT);
    }
}
