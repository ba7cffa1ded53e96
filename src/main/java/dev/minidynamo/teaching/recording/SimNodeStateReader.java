package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.recording.RecordedNodeState.Hint;
import dev.minidynamo.teaching.recording.RecordedNodeState.PeerView;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Reads the visible state of one node without changing the node. */
public final class SimNodeStateReader {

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

    private static final String LOG = "kv";

    private final SimCluster cluster;
    private final SimNode node;
    private final List<Key> keys;
    private final RecordedVersionTable versions;
    private final boolean withBeliefs;
    private long believedNanos = -BELIEF_NANOS;
    private RecordedNodeState last = RecordedNodeState.ABSENT;

    public SimNodeStateReader(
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

    /**
     * Returns the current state of the node.
     *
     * @param awaited whether a client waits for an answer; only then does the state say that the
     *     disk is syncing
     */
    public RecordedNodeState read(boolean awaited, boolean withHints) {
        Node running = node.opened();
        if (running == null) {
            boolean absent = node.last() == null || !cluster.isOn(cluster.newestRing(), node);
            last = absent ? RecordedNodeState.ABSENT : last.without(condition());
        } else {
            last =
                    new RecordedNodeState(
                            condition(),
                            copies(running),
                            withHints ? hints(running) : List.of(),
                            disk(awaited),
                            clockMillis(),
                            cutOff(),
                            beliefs(running));
        }
        return last;
    }

    private String condition() {
        if (node.process().ended()) {
            return "down";
        }
        return node.process().paused() ? "paused" : node.node() == null ? "starting" : "up";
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
        return later && node.disk().hasUnsynced(LOG) ? "unsynced" : "";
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
