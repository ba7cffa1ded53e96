package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.RecoveryResult;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.recording.RecordedNodeState.Hint;
import dev.minidynamo.teaching.recording.RecordedNodeState.PeerView;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Reads the visible state of one node without changing the node. */
final class SimNodeStateReader {

    /**
     * How often the failure detector is read. This is the interval at which it updates itself;
     * reading it after each task would be slow.
     */
    private static final long BELIEF_NANOS = 100_000_000;

    /**
     * The error of a node's clock is rounded to a multiple of this time. Otherwise, a drifting
     * clock would create a new state at each sample.
     */
    private static final long CLOCK_STEP_MILLIS = 100;

    private final SimCluster cluster;
    private final SimNode node;
    private final List<Key> keys;
    private final RecordedVersionTable versions;
    private final boolean withBeliefs;
    private long believedNanos = -BELIEF_NANOS;
    private RecordedNodeState last = RecordedNodeState.ABSENT;
    private boolean showsLog;

    /** The log as it was last read from the disk; null if it has to be read again. */
    private @Nullable SimLogContents contents;

    /** The number of operations that the disk had done when {@link #contents} was read. */
    private long readAtOperation;

    SimNodeStateReader(
            SimCluster cluster,
            SimNode node,
            List<Key> keys,
            RecordedVersionTable versions,
            boolean withBeliefs) {
        this.cluster = cluster;
        this.node = node;
        this.keys = keys;
        this.versions = versions;
        this.withBeliefs = withBeliefs;
    }

    void showLog() {
        showsLog = true;
    }

    /** Is called if the disk may have changed without an operation of the node. */
    void onDiskChanged() {
        contents = null;
    }

    /**
     * Returns the current state of the node.
     *
     * @param awaited whether a client waits for an answer; only then does the state say that the
     *     disk is syncing
     */
    RecordedNodeState read(boolean awaited, boolean withHints) {
        Node running = node.opened();
        if (running != null) {
            last =
                    new RecordedNodeState(
                            condition(),
                            copies(running),
                            withHints ? hints(running) : List.of(),
                            disk(awaited),
                            clockMillis(),
                            cutOff(),
                            beliefs(running),
                            log(running));
        } else if (node.last() == null || !cluster.isOn(cluster.newestRing(), node)) {
            last = RecordedNodeState.ABSENT;
        } else {
            last = stateOfDisk();
        }
        return last;
    }

    /** Returns the state of a node that is down or starting, which has only what is on its disk. */
    private RecordedNodeState stateOfDisk() {
        List<Integer> copies = contents == null ? copiesOnDisk() : last.copies();
        boolean lost = node.disk().paths().isEmpty();
        return new RecordedNodeState(
                condition(),
                copies,
                lost ? List.of() : last.hints(),
                lost ? "lost" : "",
                clockMillis(),
                cutOff(),
                List.of(),
                log(null));
    }

    private SimLogContents contents() {
        if (contents == null || readAtOperation != node.disk().operations()) {
            contents = new SimLogContents(node.disk());
            readAtOperation = node.disk().operations();
        }
        return contents;
    }

    private List<Integer> copiesOnDisk() {
        List<Integer> copies = new ArrayList<>();
        for (Key key : keys) {
            Cell cell = contents().cellOf(key);
            if (cell != null && !key.isHidden()) {
                versions.learn(cell);
            }
            copies.add(cell == null ? RecordedNodeState.NOTHING : versions.numberOf(key, cell));
        }
        return copies;
    }

    private @Nullable RecordedLog log(@Nullable Node running) {
        RecordedLog before = last.log();
        if (!showsLog) {
            return null;
        }
        SimLogContents log = contents();
        int records = log.records().size();
        int synced = records;
        if (running != null) {
            synced = (int) running.store().watermark().records();
        } else if (before != null && node.disk().hasUnsynced(SimLogContents.DIRECTORY)) {
            synced = before.synced();
        }
        return new RecordedLog(
                log.records().stream().map(SimNodeStateReader::entryOf).toList(),
                Math.min(synced, records),
                log.tornBytes(),
                running == null ? List.of() : index(running, log),
                log.snapshot(),
                running == null ? RecordedLog.Start.NONE : start(running, before, records));
    }

    private static RecordedLog.Entry entryOf(CellRecord record) {
        return new RecordedLog.Entry(
                record.key().toString(), RecordedVersionTable.valueOf(record.cell()));
    }

    private static List<RecordedLog.IndexedKey> index(Node running, SimLogContents log) {
        List<RecordedLog.IndexedKey> index = new ArrayList<>();
        for (int number = 1; number <= log.records().size(); number++) {
            CellRecord record = log.records().get(number - 1);
            if (record.cell().version().equals(running.store().version(record.key()))) {
                index.add(new RecordedLog.IndexedKey(record.key().toString(), number));
            }
        }
        return index;
    }

    private static RecordedLog.Start start(
            Node running, @Nullable RecordedLog before, int records) {
        if (before != null && !before.start().equals(RecordedLog.Start.NONE)) {
            return before.start();
        }
        StoreStatus.Start start = running.store().status().start();
        RecoveryResult recovery = start.recovery();
        if (!start.foundData() && recovery.torn().isEmpty()) {
            return RecordedLog.Start.NONE;
        }
        int replayed = (int) recovery.records();
        int torn = recovery.torn().isEmpty() ? 0 : (int) recovery.torn().getFirst().bytes();
        return new RecordedLog.Start(records - replayed, replayed, torn);
    }

    /** Returns why the node may not answer reads of a key now, or null if it may. */
    @Nullable String whyBehind(Key key) {
        Node running = node.opened();
        if (running == null) {
            return null;
        }
        String compare = ", and must first compare its copy with the other owners";
        return switch (running.catchUp().readEligibility(key)) {
            case UNCHECKED, CUT_OFF ->
                    "it has just started, and waits for all its peers to confirm that it has lost"
                            + " no data";
            case BLANK -> "it has started with an empty disk" + compare;
            case AWAY -> "its data may be outdated" + compare;
            case DAMAGED -> "its log is damaged" + compare;
            case NOT_COMPARED -> "it must first fetch this key from other owners";
            default -> null;
        };
    }

    private RecordedCondition condition() {
        if (node.process().ended()) {
            return RecordedCondition.DOWN;
        } else if (node.process().paused()) {
            return RecordedCondition.PAUSED;
        }
        return node.node() == null ? RecordedCondition.STARTING : RecordedCondition.UP;
    }

    private List<Integer> copies(Node running) {
        List<Integer> copies = new ArrayList<>();
        for (Key key : keys) {
            IndexEntry entry = running.store().entry(key);
            copies.add(entry == null ? RecordedNodeState.NOTHING : numberOf(running, entry));
        }
        return copies;
    }

    private int numberOf(Node running, IndexEntry entry) {
        if (entry.key().isHidden()) {
            return versions.numberOfHidden(entry);
        }
        // Faults of a scenario can depend on the number of disk operations. An additional read
        // would change which operation fails.
        boolean quiet = cluster.plan.steps().isEmpty();
        if ((entry.siblings() || (quiet && !versions.knows(entry.version())))
                && running.store().readNewest(entry.key()) instanceof Reply.Found(Cell held)) {
            versions.learn(held);
            if (held instanceof Siblings siblings) {
                return versions.numberOf(siblings);
            }
        }
        return versions.numberOf(entry.version());
    }

    private List<Hint> hints(Node running) {
        List<Hint> hints = new ArrayList<>();
        for (int key = 0; key < keys.size(); key++) {
            for (Reply.HeldHint held : running.hints().heldFor(keys.get(key))) {
                int target = SimClusterSpec.index(held.target());
                int version =
                        running.ring().keepsSiblings(keys.get(key))
                                        && running.hints().find(keys.get(key))
                                                instanceof Siblings siblings
                                ? versions.numberOf(siblings)
                                : versions.numberOfHint(keys.get(key), held.version());
                hints.add(new Hint(key, target, version));
            }
        }
        return hints;
    }

    private String disk(boolean awaited) {
        if (awaited && node.isSyncing()) {
            return "syncing";
        }
        boolean later = cluster.spec.sync() instanceof SyncMode.Interval;
        return later && node.disk().hasUnsynced(SimLogContents.DIRECTORY) ? "unsynced" : "";
    }

    private long clockMillis() {
        long right = SimClock.START_MILLIS + cluster.loop.nowMillis();
        return (node.clock.wallMillis() - right) / CLOCK_STEP_MILLIS * CLOCK_STEP_MILLIS;
    }

    private List<Integer> cutOff() {
        List<Integer> cutOff = new ArrayList<>();
        for (SimNode other : cluster.nodes) {
            if (cluster.network.links().isCut(node.index, other.index)) {
                cutOff.add(other.index);
            }
        }
        return cutOff;
    }

    private List<PeerView> beliefs(Node running) {
        long now = cluster.loop.nowNanos();
        if (!withBeliefs || node.process().paused()) {
            return withBeliefs ? last.beliefs() : List.of();
        } else if (now - believedNanos < BELIEF_NANOS && !last.beliefs().isEmpty()) {
            return last.beliefs();
        }
        believedNanos = now;
        PeerView[] peerViews = new PeerView[cluster.nodes.size()];
        Arrays.fill(peerViews, new PeerView("", 0));
        running.status()
                .failureDetector()
                .peers()
                .forEach(peer ->
                        peerViews[SimClusterSpec.index(peer.id())] =
                                new PeerView(
                                        peer.liveness().name().toLowerCase(Locale.ROOT),
                                        Math.floor(2 * Math.min(peer.phi(), 4)) / 2));
        return List.of(peerViews);
    }
}
