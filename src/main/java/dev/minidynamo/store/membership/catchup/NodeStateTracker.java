package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.membership.catchup.NodeState.Event;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.state.ClockFile;
import dev.minidynamo.store.storage.state.FolderIdentity;

import org.jspecify.annotations.Nullable;

/**
 * Holds the {@link NodeState}, and acts on its changes. It tells the failure detector whether this
 * node may answer. It also records in the clock file whether the node has caught up, so that a
 * restart cannot skip that work.
 */
final class NodeStateTracker {

    private final WalStore store;
    private final ClockFile clockFile;
    private final FolderAgeCheck folderAge;
    private final FailureDetector failureDetector;
    private final Clock clock;

    private final NodeState.Folder folderAtStart;
    private NodeState state;
    private @Nullable Moment lastBlank;

    private record Moment(long monotonicMillis, long wallMillis) {}

    NodeStateTracker(
            WalStore store,
            FolderAgeCheck folderAge,
            FailureDetector failureDetector,
            Clock clock,
            long graceMillis) {
        this.store = store;
        this.clockFile = store.files().clock();
        this.folderAge = folderAge;
        this.failureDetector = failureDetector;
        this.clock = clock;

        long aliveMillis = clockFile.lastAliveMillis();
        long awayMillis = aliveMillis > 0 ? clock.wallMillis() - aliveMillis : 0;
        this.folderAtStart =
                new NodeState.Folder(
                        clockFile.blank(),
                        clockFile.synchronised() && !isUncheckedCopy(),
                        store.damage().leaves().cardinality() == MerkleTree.LEAVES,
                        awayMillis > graceMillis);
        this.state = NodeState.atStart(folderAtStart);
        failureDetector.setOwnMayAnswer(false);
        recordIfBlank();
    }

    NodeState state() {
        return state;
    }

    /** Whether the folder is a copy or a backup, and the node has not caught up since. */
    boolean isUncheckedCopy() {
        return store.files().clusterId().isUncheckedCopy();
    }

    /** Whether all members have started from copies, and this node has not caught up since. */
    boolean isCopyOfWholeCluster() {
        return store.files().clusterId().kind() == FolderIdentity.Kind.COPY_OF_WHOLE_CLUSTER;
    }

    boolean isCaughtUp() {
        return state == NodeState.CAUGHT_UP;
    }

    /**
     * Whether this folder is known to be old, even if no member's report of a removal is believed.
     * It is a backup, has lost its horizon file, or has less data than a peer has seen.
     */
    boolean hasGoneBack() {
        return store.files().horizon().own().isLost()
                || (!isCaughtUp() && folderAge.hasPeerSeenMore());
    }

    /** Whether this process has to fill its folder, and has not done so yet. */
    boolean isFilling() {
        return !folderAtStart.synchronised() && !isCaughtUp();
    }

    // ---- events

    /**
     * Records on disk that this node has to catch up, if that is known at its start, and then runs
     * {@code durable}.
     */
    void start(Runnable durable) {
        if (state == NodeState.AWAY || state == NodeState.DAMAGED) {
            clockFile.setSynchronised(false, durable);
        } else {
            durable.run();
        }
    }

    /** Applies what the peers have said about the age of this node's folder. */
    void checkFolderAge() {
        Event verdict = folderAge.poll();
        if (verdict != null) {
            apply(verdict);
        }
        if (verdict == Event.FOLDER_IS_OLD) {
            clockFile.setSynchronised(false, () -> {});
        }
    }

    /** Stops answering, because this node's folder is from before a removal of tombstones. */
    void missedARemoval() {
        apply(Event.MISSED_A_REMOVAL);
        clockFile.setSynchronised(false, () -> {});
    }

    /** Stops answering, and records on disk that this node has to catch up like a copy. */
    void folderWasReplaced() {
        apply(Event.FOLDER_WAS_REPLACED);
        store.files().clusterId().markReplaced();
        clockFile.setSynchronised(false, () -> {});
    }

    /** Records on disk that all partitions have been compared, and then lets the node answer. */
    void comparedAll(Runnable done) {
        clockFile.setSynchronised(
                true,
                () -> {
                    // The node may have learned of a missed removal while the file was written.
                    if (clockFile.synchronised()) {
                        apply(Event.COMPARED_ALL);
                    }
                    done.run();
                });
    }

    private void apply(Event event) {
        state = state.after(event);
        failureDetector.setOwnMayAnswer(isCaughtUp());
    }

    // ---- how long ago this node was empty; peers recognise a new cluster by this

    /** Records the current time if this node is {@link NodeState#BLANK} and holds nothing. */
    void recordIfBlank() {
        if (isBlankAndEmpty()) {
            lastBlank = new Moment(clock.monotonicMillis(), clock.wallMillis());
        }
    }

    /**
     * Returns the milliseconds since this node was last {@link NodeState#BLANK} with an empty
     * store; 0 if it still is, -1 if it never was since its start. The wall clock counts too,
     * because the monotonic clock stands still while a machine sleeps.
     */
    long blankMillisAgo() {
        if (isBlankAndEmpty()) {
            return 0;
        }
        if (lastBlank == null) {
            return -1;
        }
        long monotonic = clock.monotonicMillis() - lastBlank.monotonicMillis;
        long wall = clock.wallMillis() - lastBlank.wallMillis;
        return Math.max(1, Math.max(monotonic, wall));
    }

    private boolean isBlankAndEmpty() {
        return state == NodeState.BLANK && store.queries().isEmpty();
    }
}
