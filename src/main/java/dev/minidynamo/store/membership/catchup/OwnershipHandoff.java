package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.BackgroundRequests;
import dev.minidynamo.store.antientropy.merkle.DiskReadPacer;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.index.MerkleLeafEntry;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/**
 * Hands over the copies that this node no longer owns after a change of the ring. Each copy is sent
 * to all owners, and deleted here once every one of them has stored it (P4).
 */
final class OwnershipHandoff {

    /** Bounds the values that are in memory at once. */
    private static final int MAX_BATCH_KEYS = 256;

    /** The minimum pause between two batches, which leaves time for clients. */
    private static final long PAUSE_MILLIS = 20;

    private enum Phase {
        IDLE,
        SENDING,
        PAUSING,
        STOPPED
    }

    private final NodeId self;
    private final Ring ring;
    private final WalStore store;
    private final MerkleTree tree;
    private final BackgroundRequests requests;
    private final FailureDetector failureDetector;
    private final Scheduler scheduler;
    private final Clock clock;
    private final int maxKeysPerSecond;

    private final Deque<Long> tokens = new ArrayDeque<>();
    private int cursor;
    private Phase phase = Phase.IDLE;

    /** The unfinished copies of the current batch, plus one until all have been sent. */
    private int underWay;

    private long handedOverBeforeBatch;

    /** The number of copies that this node has handed over and deleted since it started. */
    long handedOver;

    OwnershipHandoff(
            NodeContext nodeContext,
            WalStore store,
            MerkleTree tree,
            BackgroundRequests requests,
            int maxKeysPerSecond) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.store = store;
        this.tree = tree;
        this.requests = requests;
        this.failureDetector = nodeContext.failureDetector();
        this.scheduler = nodeContext.scheduler();
        this.clock = nodeContext.clock();
        this.maxKeysPerSecond = maxKeysPerSecond;
    }

    void stop() {
        phase = Phase.STOPPED;
    }

    /**
     * Hands over the next copies, unless some are still under way or have just been handed over.
     */
    void handOverBatch() {
        if (phase != Phase.IDLE || tree.notOwned() == 0) {
            return;
        }
        BitSet notOwned = tree.partitionsNotOwned();
        for (int i = 0; i < MerkleTree.LEAVES && tokens.size() < batchSize(); i++) {
            int leaf = cursor;
            cursor = (cursor + 1) % MerkleTree.LEAVES;
            int partition = leaf / MerkleTree.LEAVES_PER_PARTITION;
            if (notOwned.get(partition)
                    && ring.owners(partition).stream().allMatch(failureDetector::isUp)) {
                store.queries().leaf(leaf).stream()
                        .map(MerkleLeafEntry::token)
                        .forEach(tokens::add);
            }
        }
        phase = Phase.SENDING;
        handedOverBeforeBatch = handedOver;
        underWay = 1;
        next(new DiskReadPacer(scheduler, clock));
    }

    private int batchSize() {
        return Math.min(MAX_BATCH_KEYS, maxKeysPerSecond);
    }

    private void next(DiskReadPacer pacer) {
        Long token = tokens.poll();
        if (token == null || phase == Phase.STOPPED) {
            ended(false);
            return;
        }
        for (KeyCell stored : store.byToken(token)) {
            underWay++;
            requests.askAll(
                    ring.owners(stored.key()),
                    _ -> BackgroundRequests.writeOf(stored),
                    replies -> dropIf(replies.values().stream().allMatch(Reply::isStored), stored));
        }
        pacer.next(() -> next(pacer));
    }

    private void dropIf(boolean everyOwnerHasIt, KeyCell stored) {
        // After another change of the ring, this node may own the copy again.
        if (everyOwnerHasIt && phase != Phase.STOPPED && !ring.isOwner(self, stored.key())) {
            store.remove(stored, this::ended);
        } else {
            ended(false);
        }
    }

    private void ended(boolean dropped) {
        handedOver += dropped ? 1 : 0;
        underWay--;
        if (underWay > 0 || phase == Phase.STOPPED) {
            return;
        }
        if (handedOver == handedOverBeforeBatch) {
            phase = Phase.IDLE;
        } else {
            phase = Phase.PAUSING;
            long millis = batchSize() * 1_000L / maxKeysPerSecond;
            scheduler.after(Math.max(PAUSE_MILLIS, millis), this::resume);
        }
    }

    private void resume() {
        if (phase == Phase.PAUSING) {
            phase = Phase.IDLE;
            handOverBatch();
        }
    }
}
