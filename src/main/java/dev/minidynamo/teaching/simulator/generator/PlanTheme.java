package dev.minidynamo.teaching.simulator.generator;

import static dev.minidynamo.teaching.simulator.FaultKind.*;

import dev.minidynamo.teaching.simulator.FaultKind;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The theme of a plan. Most plans are fully random; the others create situations that would rarely
 * occur by chance.
 */
@SuppressWarnings("ImmutableEnumChecker") // The sets of faults are never modified.
enum PlanTheme {
    ANYTHING(),

    /**
     * Only hints and read repair bring missed writes to a replica. Replicas are never compared,
     * because that would hide missing hints. A coordinator that dies can lose hints which it has
     * not stored yet. So only the last node dies, which coordinates no requests, and the nodes with
     * hints restart after all hints are stored.
     */
    HINTS_ALONE(
            KILL,
            POWER_LOSS,
            PAUSE,
            ISOLATE,
            CUT,
            CUT_ONE_WAY,
            SPLIT,
            FLAP,
            LOSS,
            DUPLICATE,
            SLOW_LINK),

    /**
     * A node misses deletes until the hints for them have expired. It is back before the grace
     * period is over, so it answers reads immediately. Some plans instead delay the messages of a
     * link until the tombstones of later deletes have been removed. Replicas are compared only
     * after all faults have ended.
     */
    FORGETTING(KILL, POWER_LOSS, ISOLATE, CUT, PAUSE, DUPLICATE, COMPACT),

    /**
     * Each client sends its next strict request as soon as the previous one has ended. The clocks
     * of the nodes differ, but none is further ahead than allowed. So a coordinator can order the
     * requests only by the versions that the replicas report, not by its clock.
     */
    SKEWED_CLOCKS(
            KILL,
            RESTART_STORM,
            CLOCK_BACK_AT_RESTART,
            LOSS,
            SLOW_LINK,
            CUT_ONE_WAY,
            FLAP,
            DUPLICATE),

    /**
     * Values expire while the clock of one node is wrong by a few seconds to a day. Clients read
     * the values through that node too.
     */
    EXPIRING(LOSS, DUPLICATE, SLOW_LINK, CUT, PAUSE, COMPACT),

    /**
     * The coordinator of all writes does not own the key. The writes reach one replica immediately
     * and the other replicas late. Meanwhile, strict clients read through random nodes, one read
     * after the other.
     */
    LATE_WRITES(LOSS, DUPLICATE, PAUSE, KILL),

    /**
     * One of three nodes misses writes, and then another one loses its disk or gets an old copy of
     * it. Strict clients read while both come back. Messages from the first node to the third can
     * be slow.
     */
    LOST_DISK(LOSS, DUPLICATE, SLOW_LINK, COMPACT),

    /**
     * Like {@link #LOST_DISK}, but the node without data restarts several times while it is cut
     * off, so that it cannot synchronise in between.
     */
    BLANK_RESTARTS(LOSS, DUPLICATE, SLOW_LINK, COMPACT),

    /**
     * A node with hints is down, paused or isolated for longer than the grace period. The target of
     * the hints is back much earlier, and the keys in the hints are deleted in the meantime.
     */
    AWAY(KILL, POWER_LOSS, CUT, LOSS, DUPLICATE, SLOW_LINK, HOLD, COMPACT),

    /**
     * Two nodes have accepted writes. One is removed from the ring while the other is down for
     * longer than the grace period. A node that never received the writes becomes an owner of their
     * keys.
     */
    LAST_HOLDER(LOSS, DUPLICATE, SLOW_LINK, COMPACT),

    /**
     * Some nodes are down, paused, cut off, or have a slow or full disk. The others are healthy,
     * and must always serve the requests for which they need no other node (P3).
     */
    SOME_DOWN(DUPLICATE, COMPACT),

    /**
     * The disk of one node is full for a long time. This node may hold hints for a node that has
     * missed writes, and must deliver them once their target is back. Meanwhile, the other nodes
     * must serve all requests, including those that clients send to the node with the full disk.
     */
    FULL_DISK(DUPLICATE, COMPACT),

    /** Clients send more concurrent requests than the nodes can hold, while disks are slow. */
    OVERLOAD(KILL, POWER_LOSS, PAUSE, ISOLATE, SLOW_DISK, DUPLICATE, COMPACT),

    /** Nodes join and leave the ring, under any faults. */
    NEW_RING(),

    /**
     * All nodes restart with a {@code nodes.json} that has another number of virtual nodes, another
     * N, R or W, and sometimes more nodes, under any faults.
     */
    NEW_FILE(),

    /**
     * One node misses writes, and another one is restored from an old backup while it is cut off.
     * Strict clients read while both come back.
     */
    CUT_OFF_START(LOSS, DUPLICATE, SLOW_LINK, COMPACT),

    /**
     * A node that holds hints is restored from a backup that is older than the grace period. The
     * keys in the hints have been deleted in the meantime, and some of them may belong to a node
     * that has joined.
     */
    RESTORED(LOSS, DUPLICATE, SLOW_LINK, COMPACT),

    /**
     * A node restarts with a wrong clock while it is cut off, so that it has to trust this clock.
     * Then clients send requests to it, shortly before and after it is connected again.
     */
    MISLED(LOSS, DUPLICATE, READ_ERROR, COMPACT);

    /** The time within which clients begin their writes, in {@link #HINTS_ALONE}. */
    static final int HINTED_WRITES_MILLIS = 4_000;

    /** The time at which the nodes with hints restart, in {@link #HINTS_ALONE}. */
    static final long HOLDERS_RESTART_MILLIS = 11_000;

    /**
     * The time of the main event of a theme: a disk is lost, a node leaves the ring, or the last
     * hints are written.
     */
    static final int TURN_MILLIS = 2_500;

    final Set<FaultKind> faultKinds;

    /** Creates a theme with these faults; without any, all faults are allowed. */
    PlanTheme(FaultKind... faultKinds) {
        this.faultKinds =
                EnumSet.copyOf(List.of(faultKinds.length == 0 ? FaultKind.values() : faultKinds));
    }

    /** Whether a node loses its data, or the newest part of it, while strict clients read. */
    boolean losesDisk() {
        return this == LOST_DISK || this == BLANK_RESTARTS || this == CUT_OFF_START;
    }
}
