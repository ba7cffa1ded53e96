package dev.minidynamo.store.catchup;

import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.merkle.MerkleTree;
import dev.minidynamo.store.merkle.RepairStoreAndPeerAccess;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.replica.ReadEligibility;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Decides whether this node may answer reads at all, given the data with which it started. If not,
 * it may do so once it has caught up in all its partitions.
 */
public final class StartupReadEligibility {

    /** The time for which this node asks its peers how much data it had before its start. */
    static final long ASKING_MILLIS = 3_000;

    private final RepairStoreAndPeerAccess node;
    private final FailureDetector peers;
    private final RecordCountWatermark reachedAtStart;
    private final long startedMillis;
    private ReadEligibility mayAnswer;
    private @Nullable Moment lastBlank;

    private record Moment(long monotonicMillis, long wallMillis) {}

    public StartupReadEligibility(RepairStoreAndPeerAccess node) {
        this.node = node;
        this.peers = node.failureDetector();
        this.reachedAtStart = node.dataMark();
        this.startedMillis = node.monotonicMillis();
        this.mayAnswer = judgeData();
        peers.setOwnMayAnswer(false);
        noteBlank();
    }

    private ReadEligibility judgeData() {
        if (node.store().blank() && !node.store().synchronised()) {
            return ReadEligibility.BLANK;
        }
        if (node.store().damagedLeaves().cardinality() == MerkleTree.LEAVES) {
            return ReadEligibility.DAMAGED;
        }
        long alive = node.store().lastAliveMillis();
        long awayMillis = alive > 0 ? node.clock().wallMillis() - alive : 0;
        return awayMillis > node.options().graceMillis() || !node.store().synchronised()
                ? ReadEligibility.AWAY
                : ReadEligibility.UNCHECKED;
    }

    public ReadEligibility mayAnswer() {
        return mayAnswer;
    }

    public boolean isPassed() {
        return mayAnswer == ReadEligibility.YES;
    }

    /** Whether this node may hold values that were deleted, and whose tombstones are gone. */
    boolean mayHoldDeleted() {
        // A blank node stores writes while it catches up. If it is restored from a backup of that
        // time, these writes may have been deleted since.
        return lacksWrites() || mayAnswer == ReadEligibility.BLANK;
    }

    private boolean lacksWrites() {
        return mayAnswer == ReadEligibility.AWAY || mayAnswer == ReadEligibility.DAMAGED;
    }

    /**
     * Records on disk that this node has to catch up, in case it stops before it has done so. Does
     * this only in the states {@link ReadEligibility#AWAY} and {@link ReadEligibility#DAMAGED};
     * otherwise, only runs {@code durable}.
     */
    void writeDown(Runnable durable) {
        if (lacksWrites()) {
            node.store().setSynchronised(false, durable);
        } else {
            durable.run();
        }
    }

    /** Lets the node answer, now that all partitions have been compared. */
    void caughtUp(Runnable done) {
        node.store()
                .setSynchronised(
                        true,
                        () -> {
                            pass();
                            done.run();
                        });
    }

    private void pass() {
        mayAnswer = ReadEligibility.YES;
        peers.setOwnMayAnswer(true);
    }

    /**
     * Compares how much data this node has with how much its peers saw before its start. A node
     * cannot notice by itself that it runs on a restored backup. But its peers remember how much
     * data it had, because each of its messages said so.
     */
    void hearPeers() {
        if (mayAnswer != ReadEligibility.UNCHECKED && mayAnswer != ReadEligibility.CUT_OFF) {
            return;
        }
        List<NodeId> others = node.peers();
        List<NodeId> answered =
                others.stream().filter(o -> peers.peer(o).markSeen() != null).toList();
        if (answered.stream().anyMatch(this::sawMore)) {
            mayAnswer = ReadEligibility.AWAY;
            writeDown(() -> {});
        } else if (mayAnswer == ReadEligibility.UNCHECKED) {
            boolean late = node.monotonicMillis() - startedMillis >= ASKING_MILLIS;
            boolean all = others.stream().allMatch(o -> answered.contains(o) || isDown(o));
            if (others.isEmpty() || (!answered.isEmpty() && (all || late))) {
                pass();
            } else if (late) {
                mayAnswer = ReadEligibility.CUT_OFF;
            }
        }
    }

    private boolean sawMore(NodeId peer) {
        RecordCountWatermark seen = peers.peer(peer).markSeen();
        return seen != null && !reachedAtStart.covers(seen);
    }

    private boolean isDown(NodeId peer) {
        return peers.liveness(peer) == Liveness.DOWN;
    }

    /** Records the current time if this node is {@link ReadEligibility#BLANK} and holds nothing. */
    void noteBlank() {
        if (mayAnswer == ReadEligibility.BLANK && node.store().isEmpty()) {
            lastBlank = new Moment(node.monotonicMillis(), node.clock().wallMillis());
        }
    }

    /**
     * Returns the milliseconds since this node was last {@link ReadEligibility#BLANK} with an empty
     * store; 0 if it still is, -1 if it never was since its start. The wall clock counts too,
     * because the monotonic clock stands still while a machine sleeps.
     */
    public long blankMillisAgo() {
        if (mayAnswer == ReadEligibility.BLANK && node.store().isEmpty()) {
            return 0;
        }
        if (lastBlank == null) {
            return -1;
        }
        long monotonic = node.monotonicMillis() - lastBlank.monotonicMillis;
        long wall = node.clock().wallMillis() - lastBlank.wallMillis;
        return Math.max(1, Math.max(monotonic, wall));
    }
}
