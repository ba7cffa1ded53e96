package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * I12: every version that a store shows, or that a replica acknowledges, is on the durable image of
 * its disk. With {@code sync=interval(T)}, {@link UnsyncedDataTracker} decides by when it must be
 * there.
 *
 * <p>There are two exceptions: a node whose disk has silently written to the wrong place, and
 * versions that were found to be durable before the disk was damaged.
 */
final class DurabilityChecker {

    private final UnsyncedDataTracker unsynced;
    private final List<Set<Version>> shownBeforeDamage = new ArrayList<>();
    private final BitSet damaged = new BitSet();
    private final BitSet misdirected = new BitSet();

    DurabilityChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.unsynced = new UnsyncedDataTracker(cluster, monitor, this);
        for (int i = 0; i < cluster.spec.nodes(); i++) {
            shownBeforeDamage.add(new TreeSet<>());
        }
    }

    UnsyncedDataTracker unsynced() {
        return unsynced;
    }

    // ---- what happens

    /**
     * Records that the disk of a node was damaged or destroyed. The versions in {@code shownBefore}
     * were durable until then, and are not checked again.
     */
    void destroyed(SimNode node, Collection<Version> shownBefore) {
        damaged.set(node.index);
        shownBeforeDamage.get(node.index).clear();
        shownBeforeDamage.get(node.index).addAll(shownBefore);
    }

    void misdirected(SimNode node) {
        misdirected.set(node.index);
    }

    // ---- what must hold

    void shows(SimNode node, Key key, Version version) {
        if (unsynced.possible()) {
            unsynced.shows(node, key, version);
            return;
        }
        InvariantViolation.check(
                isDurable(node, version, false),
                "I12",
                () -> node.id + " shows " + version + " of " + key + ", which is not durable");
    }

    void acknowledged(SimNode node, Request.Write write) {
        Version version = write.cell().version();
        Node running = node.opened();
        Version shown = running == null ? null : running.store().version(write.key());
        InvariantViolation.check(
                shown != null
                        && shown.compareTo(version) >= 0
                        && (shown.isNewerThan(version)
                                || unsynced.possible()
                                || isDurable(node, version, false)),
                "I12",
                () -> node.id + " acknowledged what is not durable: " + write);
    }

    void hintAcknowledged(SimNode node, Request.Write write) {
        Node running = node.opened();
        Version version = write.cell().version();
        boolean newer =
                running != null
                        && running.hints().heldFor(write.key()).stream()
                                .anyMatch(h ->
                                        h.version().isNewerThan(version)
                                                || (unsynced.possible()
                                                        && h.version().equals(version)));
        InvariantViolation.check(
                newer || isDurable(node, version, true),
                "I12",
                () -> node.id + " acknowledged a hint that is not durable: " + write);
    }

    boolean isDurable(SimNode node, Version version, boolean asHint) {
        return misdirected.get(node.index)
                || (!asHint && wasBeforeDamage(node, version))
                || SimNodeTools.durablyHolds(
                        node.disk(), asHint ? "hints/" : "kv/", inRecord(version));
    }

    /**
     * Whether a version was durable before the disk was damaged. If its segment is gone, the
     * snapshot of the index may still contain it.
     */
    private boolean wasBeforeDamage(SimNode node, Version version) {
        return shownBeforeDamage.get(node.index).contains(version)
                || (damaged.get(node.index)
                        && SimNodeTools.durablyHolds(
                                node.disk(), "kv/snapshot", timestamp(version)));
    }

    private static byte[] timestamp(Version version) {
        return ByteBuffer.allocate(8).putLong(version.timestamp()).array();
    }

    /** Returns the bytes of a version as they appear in a record of the store or of a hint. */
    private static byte[] inRecord(Version version) {
        byte[] writer = version.writer().value().getBytes(StandardCharsets.US_ASCII);
        ByteBuffer out = ByteBuffer.allocate(9 + writer.length + 4);
        long millis = version.wallMillis();
        out.putShort((short) (millis >>> 32)).putInt((int) millis);
        int rest = (int) version.timestamp() & 0xffff;
        while (rest >= 0x80) {
            out.put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        out.put((byte) rest).put(writer).putInt(version.incarnation());
        return Arrays.copyOf(out.array(), out.position());
    }
}
