package dev.minidynamo.store.antientropy;

import dev.minidynamo.store.merkle.AntiEntropyOptions;
import dev.minidynamo.store.merkle.MerkleTree;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.MerkleLeafEntry;
import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Replicas with nothing but their stores, failure detectors and anti-entropy, in virtual time. */
public final class ReplicaClusterFixture {

    static final long WALL_START = 1_790_000_000_000L;
    public static final long DAY = 86_400_000;

    public final SimLoop loop = new SimLoop();
    final SimRandom random;
    public final Map<NodeId, ReplicaNode> nodes = new LinkedHashMap<>();
    public final List<NodeId> ids;
    final int n;
    public int w;

    /** The usual options, with a round a second. */
    final AntiEntropyOptions options = AntiEntropyOptions.of(true, 1_000, 2_048);

    public Ring ring;

    /**
     * Bytes of anti-entropy that went each way between two nodes, and messages that carried them.
     */
    long bytes;

    public long messages;

    /** Cells that anti-entropy wrote on a peer, by the node that pushed them. */
    public final Map<NodeId, Long> pushesFrom = new TreeMap<>();

    private long versionCounter;

    public ReplicaClusterFixture(long seed, int size, int n, int w) {
        this.n = n;
        this.w = w;
        random = new SimRandom(seed);
        ids = IntStream.rangeClosed(1, size).mapToObj(i -> new NodeId("n" + i)).toList();
        ring = ringOf(ids);
        ids.forEach(id -> nodes.put(id, new ReplicaNode(this, id)));
    }

    public Ring ringOf(List<NodeId> members) {
        return ringOf(members, 16);
    }

    public Ring ringOf(List<NodeId> members, int vnodes) {
        return new Ring(
                new ClusterConfig(
                        "test",
                        members.stream()
                                .map(id -> new ClusterConfig.Member(id, id + ":1", "", null))
                                .toList(),
                        vnodes,
                        Math.min(n, members.size()),
                        1,
                        w));
    }

    /**
     * A synchronised cluster, each of whose owners holds {@code keys} keys that are a minute old.
     */
    public static ReplicaClusterFixture filled(int size, int n, int w, int keys) {
        ReplicaClusterFixture net = new ReplicaClusterFixture(7, size, n, w);
        net.startFresh();
        for (int i = 0; i < keys; i++) {
            String key = "key-" + i;
            Cell cell = net.live(60_000, 20);
            net.ring
                    .preferenceList(Key.utf8(key))
                    .owners()
                    .forEach(owner -> net.nodes.get(owner).put(key, cell));
        }
        net.loop.runFor(100);
        return net;
    }

    public ReplicaNode node(int number) {
        return nodes.get(ids.get(number - 1));
    }

    /** Starts all nodes on disks that hold nothing and runs until all are synchronised. */
    public void startFresh() {
        nodes.values().forEach(ReplicaNode::start);
        if (!loop.runUntil(this::allSynchronised, 10_000)) {
            throw new AssertionError("a fresh cluster did not synchronise");
        }
    }

    /** Runs until the first two nodes are synchronised, or for {@code millis}; whether they are. */
    public boolean firstTwoSynchronise(long millis) {
        return loop.runUntil(() -> node(1).synchronised() && node(2).synchronised(), millis);
    }

    public boolean allSynchronised() {
        return nodes.values().stream().allMatch(ReplicaNode::synchronised);
    }

    /** Whether all owners hold the same entries, and nobody else any; all must be running. */
    public boolean converged() {
        for (int leaf = 0; leaf < MerkleTree.LEAVES; leaf++) {
            int partition = leaf / MerkleTree.LEAVES_PER_PARTITION;
            List<MerkleLeafEntry> expected =
                    nodes.get(ring.preferenceList(partition).owners().getFirst()).store.leaf(leaf);
            for (ReplicaNode node : nodes.values()) {
                List<MerkleLeafEntry> own = node.store.leaf(leaf);
                if (!own.equals(
                        ring.preferenceList(partition).isOwner(node.id) ? expected : List.of())) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Runs until all owners agree, or for {@code millis}, and says whether they do. */
    public boolean converges(long millis) {
        long end = loop.nowMillis() + millis;
        loop.runFor(100); // What has just been written is there only then.
        while (!converged()) {
            if (loop.nowMillis() >= end) {
                return false;
            }
            loop.runFor(100);
        }
        return true;
    }

    public long now() {
        return WALL_START + loop.nowMillis();
    }

    /** A value of {@code bytes} bytes that was written {@code ageMillis} ago. */
    public Cell live(long ageMillis, int bytes) {
        byte[] value = new byte[bytes];
        value[0] = (byte) random.nextInt(256);
        return new Cell.Live(version(ageMillis), value, Cell.DEFAULT_CONTENT_TYPE, Cell.NEVER);
    }

    public Cell tombstone(long ageMillis) {
        return new Cell.Tombstone(version(ageMillis));
    }

    public Version version(long ageMillis) {
        long timestamp = Version.timestampOf(now() - ageMillis) + (versionCounter++ & 0xfff);
        return new Version(timestamp, ids.getFirst(), 1);
    }

    /** Takes note of a message of anti-entropy. */
    void count(NodeId from, Priority priority, long size, boolean push) {
        if (priority == Priority.ANTI_ENTROPY) {
            bytes += size;
            messages++;
            if (push) {
                pushesFrom.merge(from, 1L, Long::sum);
            }
        }
    }

    public void forgetCounts() {
        bytes = 0;
        messages = 0;
        pushesFrom.clear();
    }
}
