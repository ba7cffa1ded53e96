package dev.minidynamo.store.catchup;

import dev.minidynamo.store.merkle.DiskReadPacer;
import dev.minidynamo.store.merkle.MerkleTree;
import dev.minidynamo.store.merkle.RepairStoreAndPeerAccess;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.MerkleLeafEntry;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/**
 * Hands over the copies that this node no longer owns after a change of the ring. Each copy is sent
 * to all owners, and deleted here once every one of them has stored it (P4).
 */
public final class OwnershipHandoff {

    private static final int AT_ONCE = 256;
    private static final long PAUSE_MILLIS = 20;

    private final RepairStoreAndPeerAccess node;
    private final MerkleTree tree;
    private final Deque<Long> tokens = new ArrayDeque<>();
    private int cursor;
    private int underWay;
    private boolean progressed;
    private boolean stopped;
    private boolean pausing;

    /** The number of copies that this node has handed over and deleted since it started. */
    public long handedOver;

    public OwnershipHandoff(RepairStoreAndPeerAccess node, MerkleTree tree) {
        this.node = node;
        this.tree = tree;
    }

    public void stop() {
        stopped = true;
    }

    /**
     * Hands over the next copies, unless some are still under way or have just been handed over.
     */
    public void pass() {
        if (underWay > 0 || pausing || tree.notOwned() == 0) {
            return;
        }
        BitSet strays = tree.strays();
        for (int i = 0; i < MerkleTree.LEAVES && tokens.size() < batchSize(); i++) {
            int leaf = cursor;
            cursor = (cursor + 1) % MerkleTree.LEAVES;
            int partition = leaf / MerkleTree.LEAVES_PER_PARTITION;
            if (strays.get(partition)
                    && node.owners(partition).stream().allMatch(node.failureDetector()::isUp)) {
                node.store().leaf(leaf).stream().map(MerkleLeafEntry::token).forEach(tokens::add);
            }
        }
        progressed = false;
        underWay = 1;
        next(new DiskReadPacer(node));
    }

    private int batchSize() {
        return Math.min(AT_ONCE, node.options().maxKeysPerSecond());
    }

    private void next(DiskReadPacer pacer) {
        Long token = tokens.poll();
        if (token == null || stopped) {
            ended(false);
            return;
        }
        for (KeyCell stored : node.store().byToken(token)) {
            underWay++;
            node.askAll(
                    node.owners(stored.key()),
                    _ -> RepairStoreAndPeerAccess.write(stored),
                    replies -> dropIf(replies.values().stream().allMatch(Reply::isStored), stored));
        }
        pacer.next(() -> next(pacer));
    }

    private void dropIf(boolean everyOwnerHasIt, KeyCell stored) {
        // After another change of the ring, this node may own the copy again.
        if (everyOwnerHasIt && !stopped && !node.isOwner(stored.key())) {
            node.store().giveUp(stored, this::ended);
        } else {
            ended(false);
        }
    }

    private void ended(boolean dropped) {
        progressed |= dropped;
        handedOver += dropped ? 1 : 0;
        underWay--;
        if (underWay == 0 && progressed && !stopped) {
            pausing = true;
            long millis = batchSize() * 1_000L / node.options().maxKeysPerSecond();
            node.scheduler().after(Math.max(PAUSE_MILLIS, millis), this::resume);
        }
    }

    private void resume() {
        pausing = false;
        pass();
    }
}
