package dev.minidynamo.simulation.story;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.millis;

import dev.minidynamo.store.NodeTools;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.index.MerkleLeafEntry;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimFile;

import java.util.Arrays;
import java.util.List;

/**
 * The copies in the stores of a {@link Story}. Planting them sets up at once what would take many
 * requests, faults or days.
 */
public final class StoryCopies {

    /** The time to wait after a small write, so that it reaches the disk. */
    private static final long SYNC_MILLIS = 5;

    private final Story story;
    private int versions;

    StoryCopies(Story story) {
        this.story = story;
    }

    // ---- cells of a given age

    public Version version(long ageMillis) {
        long timestamp = Version.timestampOf(story.wallMillis() - ageMillis);
        return new Version(timestamp + (versions++ & 0xfff), id(N1), 1);
    }

    public Cell value(long ageMillis, int bytes) {
        byte[] value = new byte[bytes];
        value[0] = (byte) versions;
        return new Cell.Live(version(ageMillis), value, Cell.DEFAULT_CONTENT_TYPE, Cell.NEVER);
    }

    public Cell tombstone(long ageMillis) {
        return new Cell.Tombstone(version(ageMillis));
    }

    // ---- changes

    public void plantOnOwners(Key key, Cell cell) {
        story.firstRing()
                .owners(key)
                .forEach(owner -> story.plant(SimClusterSpec.index(owner), key, cell));
    }

    /** Plants a cell, and kills its node before another one can hear of it. */
    public void plantAndKill(int node, Key key, Cell cell) {
        story.node(node).catchUp().stop();
        story.node(node).antiEntropy().stop();
        story.cut(List.of(node), story.nodes());
        story.plant(node, key, cell);
        story.waitFor(SYNC_MILLIS);
        story.kill(node);
        story.reconnect(List.of(node), story.nodes());
    }

    /** Makes the folder of a running node look as if the node had last run this long ago. */
    public void backdateFolder(int node, long millis) {
        NodeTools.stopWritingTheClockFile(story.node(node));
        story.node(node).store().files().clock().persist(0, story.wallMillis() - millis, () -> {});
        story.waitFor(SYNC_MILLIS);
    }

    /** Flips a bit in each record of a key. */
    public void damageRecord(int node, Key key) {
        story.damageDisk(
                node,
                disk ->
                        disk.paths().stream()
                                .filter(path -> path.endsWith(".seg"))
                                .forEach(path -> flipBitIn(disk.file(path), key.bytes())));
    }

    private static void flipBitIn(SimFile file, byte[] key) {
        byte[] bytes = file.bytes();
        for (int i = 0; i + key.length < bytes.length; i++) {
            if (Arrays.equals(bytes, i, i + key.length, key, 0, key.length)
                    && !Character.isDigit(bytes[i + key.length])) {
                file.flipBit(i * 8L + 3);
            }
        }
    }

    // ---- contents

    /** Returns a node's copy, or null if it is missing or damaged. */
    public Cell at(int node, Key key) {
        return store(node).byToken(key.token()).stream()
                .map(found -> found.cell())
                .findFirst()
                .orElse(null);
    }

    public boolean isLiveAt(int node, Key key) {
        return at(node, key) instanceof Cell.Live;
    }

    /** Returns the number of a node's copies, including tombstones. */
    public long countAt(int node) {
        return store(node).status().keys();
    }

    /** Whether all owners on the first ring hold the same entries, and no other node holds any. */
    public boolean haveConverged() {
        Ring ring = story.firstRing();
        List<Integer> nodes = story.nodes();
        for (int leaf = 0; leaf < MerkleTree.LEAVES; leaf++) {
            PreferenceList list = ring.preferenceList(leaf / MerkleTree.LEAVES_PER_PARTITION);
            List<MerkleLeafEntry> expected =
                    store(SimClusterSpec.index(list.owners().getFirst())).queries().leaf(leaf);
            for (int node : nodes) {
                if (!store(node)
                        .queries()
                        .leaf(leaf)
                        .equals(list.isOwner(story.machine(node).id) ? expected : List.of())) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Waits until {@link #haveConverged}, but for at most {@code limitMillis}; returns whether the
     * copies have converged.
     */
    public boolean convergeWithin(long limitMillis) {
        long end = story.now() + limitMillis;
        do {
            story.waitFor(millis(100));
            if (haveConverged()) {
                return true;
            }
        } while (story.now() < end);
        return false;
    }

    private WalStore store(int node) {
        return story.node(node).store();
    }
}
