package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import java.util.List;

/**
 * Drives the states of the node and of its partitions. It collects the events that change them, and
 * starts the work that they call for. {@link #proceed} has the steps.
 */
final class CatchUpLoop {

    /** Short, because a node refuses reads until it has noticed that it has caught up. */
    private static final long PERIOD_MILLIS = 100;

    /**
     * The pause before the next attempt, if outdated cells are left after a search of the whole
     * index, or if a comparison has found cells for which this node has no room.
     */
    private static final long RETRY_MILLIS = 1_000;

    /** What the loop is busy with. A {@link PartitionTransfer} runs beside these activities. */
    private enum Activity {
        STOPPED,
        IDLE,
        /** Values that may have been deleted are set aside and dropped. */
        DROPPING,
        /** Partitions are compared with their other owners. */
        COMPARING,
        /** The next comparison waits, so that clients are not slowed down. */
        PAUSING,
        /** Everything has been compared, and the files are being written. */
        FINISHING
    }

    private final NodeId self;
    private final Ring ring;
    private final WalStore store;
    private final PurgeHorizon horizon;
    private final Scheduler scheduler;

    private final NodeStateTracker node;
    private final PartitionStateTracker partitions;

    private final FoundingCheck founding;
    private final FolderHistoryCheck history;
    private final OutdatedCellDropper dropper;
    private final PartitionComparer comparer;
    private final PartitionTransfer transfer;
    private final PeerRingChangePoller ringChangePoller;

    private Activity activity = Activity.STOPPED;
    private Scheduler.Timer timer = () -> {};

    /** Whether this node started empty or from a backup, so it may have forgotten rings. */
    private boolean mayHaveLostRings;

    /**
     * Says whether the peers send their requests for this node to this process. It is created after
     * the loop, and is set by {@link #watch} before the loop starts.
     */
    @SuppressWarnings("NullAway.Init")
    private PeerRoutes routes;

    /** The members that have to switch to this process before it compares anything. */
    private List<NodeId> awaitedToSwitch = List.of();

    CatchUpLoop(
            NodeContext nodeContext,
            WalStore store,
            PurgeHorizon horizon,
            NodeStateTracker node,
            PartitionStateTracker partitions,
            FoundingCheck founding,
            FolderHistoryCheck history,
            OutdatedCellDropper dropper,
            PartitionComparer comparer,
            PartitionTransfer transfer,
            PeerRingChangePoller ringChangePoller) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.store = store;
        this.horizon = horizon;
        this.scheduler = nodeContext.scheduler();
        this.node = node;
        this.partitions = partitions;
        this.founding = founding;
        this.history = history;
        this.dropper = dropper;
        this.comparer = comparer;
        this.transfer = transfer;
        this.ringChangePoller = ringChangePoller;
        this.mayHaveLostRings = !ring.contains(self);
        if (node.state().mustCompareAll()) {
            markAllLost();
        }
    }

    void watch(PeerRoutes peerRoutes) {
        routes = peerRoutes;
    }

    List<NodeId> awaitedToSwitch() {
        return awaitedToSwitch;
    }

    void start() {
        node.start(() -> {
            activity = Activity.IDLE;
            timer = scheduler.every(PERIOD_MILLIS, this::proceed);
            proceed();
        });
    }

    void stop() {
        cancelFetching();
        activity = Activity.STOPPED;
        timer.cancel();
    }

    /** Goes through the steps, as far as they can be taken now. May be called at any time. */
    void proceed() {
        if (activity == Activity.STOPPED) {
            return;
        }
        founding.proceed();

        // A node that has to catch up fetches nothing while it cannot tell which members have the
        // cluster's true data; see FolderHistoryCheck.
        checkForMissedRemoval();
        history.askIfRefused();
        if (!node.isCaughtUp() && history.isUndecided()) {
            return;
        }

        // The work begins only once the node knows what it lacks, and has saved that on disk for
        // the case of a crash.
        findLosses();
        checkRoutes();
        if (node.state().isAskingPeers()
                || founding.isWaiting()
                || !partitions.areLossesSaved()
                || !awaitedToSwitch.isEmpty()) {
            return;
        }

        // Values that may have been deleted are dropped before anything is fetched, because the
        // node would serve them once it has caught up.
        if (horizon.isBehind()) {
            dropOutdatedValues();
        } else {
            fetchMissingData();
        }
    }

    // ---- events

    /**
     * Adapts to a change of the ring. This node has to copy the partitions that are new to it from
     * their earlier owners.
     *
     * <p>That is not enough if it has lost its data, and may have been an owner on the new ring
     * before. Example: n4 loses its disk, and first learns an outdated ring from n3. When it learns
     * the current ring, it also lacks the writes that it had stored on that one.
     *
     * @param agreed whether this node has agreed to the change since its start, so that it cannot
     *     have used the new ring before
     */
    void ringChanged(Ring before, boolean agreed) {
        boolean wasCatchingUp = node.state().mustCompareAll() && before.members().contains(self);
        partitions.ringChanged(before);
        history.ringChanged(before);
        if (wasCatchingUp || (mayHaveLostRings && !agreed)) {
            markAllLost();
        }
        ringChangePoller.ringChanged();
        cancelFetching();
        proceed();
    }

    /**
     * Records the horizon of a member. This node adds a removal to its own horizon, and so reports
     * it to others, only while it is caught up. The reason is that a node with an old folder drops
     * its copies when another owner reports a removal, and expects to fetch them from that owner.
     */
    void observeHorizon(NodeId member, Horizon reported) {
        horizon.observe(member, reported);
        checkForMissedRemoval();
        if (node.isCaughtUp()) {
            horizon.recordRemoval(horizon.highest().removed());
        }
    }

    /** Stops answering at once if this node's folder turns out to be from before a removal. */
    private void checkForMissedRemoval() {
        boolean wasBehind = horizon.isBehind();
        history.weighEvidence();
        if (horizon.isBehind() && !wasBehind) {
            node.missedARemoval();
            markAllLost();
            cancelFetching();
        }
    }

    /** Stops answering at once; see {@link FormerFolderCheck}. */
    void folderWasReplaced() {
        node.folderWasReplaced();
        markAllLost();
        cancelFetching();
    }

    /** Looks for damaged records, and for the answers of peers that show an old folder. */
    private void findLosses() {
        node.recordIfBlank();
        partitions.markDamagedAsLost();
        comparer.recordPeersBehind();
        partitions.saveLosses(this::proceed);
        if (node.state().isAskingPeers()) {
            node.checkFolderAge();
            if (node.state().mustCompareAll()) {
                markAllLost();
            }
        }
    }

    /**
     * Keeps a new machine from catching up while a member may still use the old one (P5).
     *
     * <p>Example: n1 uses the old n2, and n3 uses the new one. If both machines counted, n1 and n3
     * would have quorums without a common node. What the new n2 has compared so far proves nothing
     * either, because n1 and the old n2 can have stored more writes since.
     */
    private void checkRoutes() {
        boolean wasWaiting = !awaitedToSwitch.isEmpty();
        awaitedToSwitch = node.state().mustCompareAll() ? routes.lookingElsewhere() : List.of();
        if (!wasWaiting && !awaitedToSwitch.isEmpty()) {
            markAllLost();
            cancelFetching();
        }
    }

    private void markAllLost() {
        mayHaveLostRings = true;
        partitions.markLost(PartitionSets.range(0, Ring.PARTITIONS));
    }

    // ---- work

    /**
     * Drops the values that may have been deleted. First records in the clock file that the node
     * has not caught up, so that it still fetches the dropped values after a crash. A node outside
     * the ring keeps its data.
     */
    private void dropOutdatedValues() {
        if (activity == Activity.IDLE && ring.contains(self)) {
            activity = Activity.DROPPING;
            Runnable next = () -> pause(horizon.isBehind() ? RETRY_MILLIS : 0);
            store.files().clock().setSynchronised(false, () -> dropper.drop(next));
        }
    }

    private void fetchMissingData() {
        transfer.proceed(this::proceed);
        if (activity != Activity.IDLE) {
            return;
        }
        if (node.isCaughtUp()) {
            if (partitions.isChanging()) {
                ringChangePoller.poll();
            } else {
                history.ringChangeEnded();
            }
        }
        if (!node.isCaughtUp() || !partitions.toCompare().isEmpty()) {
            activity = Activity.COMPARING;
            comparer.start(this::onCompared);
        }
    }

    private void onCompared(PartitionComparer.Outcome outcome) {
        if (outcome != PartitionComparer.Outcome.OUTDATED) {
            ringChangePoller.endChangeFromUnknownRing();
        }
        switch (outcome) {
            case COMPARED_ALL -> finish();
            case PROGRESS -> pause(comparer.pauseMillis());
            case NO_ROOM -> pause(RETRY_MILLIS);
            case NO_PROGRESS, OUTDATED -> switchTo(Activity.IDLE);
        }
    }

    /**
     * Lets the node answer, unless it loses data or the ring changes while a file is written, or a
     * member may still use another machine for this node.
     */
    private void finish() {
        switchTo(Activity.FINISHING);
        long changes = partitions.changes();
        partitions.saveComplete(() -> {
            checkRoutes();
            if (!routes.areKnown()) {
                markAllLost(); // A member may have used the old machine during the comparison.
            }
            if (changes == partitions.changes()) {
                founding.saveIdentity(); // The same worker writes the clock file afterwards.
                node.comparedAll(() -> switchTo(Activity.IDLE));
            } else {
                switchTo(Activity.IDLE);
            }
        });
    }

    private void pause(long millis) {
        switchTo(Activity.PAUSING);
        scheduler.after(
                millis,
                () -> {
                    switchTo(Activity.IDLE);
                    proceed();
                });
    }

    private void cancelFetching() {
        transfer.cancel();
        if (activity == Activity.COMPARING) {
            comparer.cancel();
            activity = Activity.IDLE;
        }
    }

    /** Changes the activity from a callback, which may run after the loop has been stopped. */
    private void switchTo(Activity next) {
        if (activity != Activity.STOPPED) {
            activity = next;
        }
    }
}
