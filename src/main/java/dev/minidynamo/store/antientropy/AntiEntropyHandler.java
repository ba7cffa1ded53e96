package dev.minidynamo.store.antientropy;

import dev.minidynamo.store.antientropy.merkle.DiskReadPacer;
import dev.minidynamo.store.antientropy.merkle.MerkleSync;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.antientropy.merkle.MerkleWalk;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.protocol.Reply.LeafEntry;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.index.MerkleLeafEntry;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Answers the requests of peers that compare their data with this node's. The answers contain
 * hashes, entries and cells of its store.
 */
public final class AntiEntropyHandler {

    /** Bounds the work of one request. Peers ask for far fewer leaves. */
    private static final int MAX_LEAVES = 4_096;

    /** Bounds the work of one request. Peers ask for far fewer cells. */
    private static final int MAX_TOKENS = 4_096;

    /** The size in bytes at which an answer ends. The last cell may exceed it. */
    private static final long MAX_FETCH_BYTES = 1 << 20;

    private final NodeId self;
    private final WalStore store;
    private final MerkleTree tree;
    private final FailureDetector failureDetector;
    private final CatchUpManager catchUp;
    private final Scheduler scheduler;
    private final Clock clock;

    /** The number of cells of clients' keys that each peer has fetched from this node. */
    private final Map<NodeId, Long> cellsSent = new TreeMap<>();

    AntiEntropyHandler(
            NodeContext nodeContext, WalStore store, MerkleTree tree, CatchUpManager catchUp) {
        this.self = nodeContext.self();
        this.store = store;
        this.tree = tree;
        this.failureDetector = nodeContext.failureDetector();
        this.catchUp = catchUp;
        this.scheduler = nodeContext.scheduler();
        this.clock = nodeContext.clock();
    }

    long cellsSentTo(NodeId peer) {
        return cellsSent.getOrDefault(peer, 0L);
    }

    long cellsSent() {
        return cellsSent.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Returns the hashes of some tree nodes. If this node may not answer for a partition below a
     * tree node, it returns a wrong hash, so that the peer finds a difference.
     */
    public Reply treeHashes(NodeId from, Request.TreeHashes request) {
        catchUp.markDamagedAsLost();
        int level = request.level();
        try {
            if (request.indexes().size() > MerkleTree.width(level)) {
                return unsupported("more hashes asked for than the level has");
            }
            List<Long> hashes = new ArrayList<>();
            for (int index : request.indexes()) {
                long hash = tree.hash(level, index, from);
                hashes.add(catchUp.mayAnswerWithin(level, index) ? hash : ~hash);
            }
            return new Reply.Hashes(hashes);
        } catch (IllegalArgumentException noSuchNode) {
            return unsupported(String.valueOf(noSuchNode.getMessage()));
        }
    }

    public Reply leafList(Request.LeafList request) {
        if (request.leaves().size() > MAX_LEAVES) {
            return unsupported("more than " + MAX_LEAVES + " leaves asked for");
        }
        catchUp.markDamagedAsLost();
        List<LeafEntry> entries = new ArrayList<>();
        for (int leaf : request.leaves()) {
            if (leaf < 0 || leaf >= MerkleTree.LEAVES) {
                return unsupported("there is no leaf " + leaf);
            }
            int partition = leaf / MerkleTree.LEAVES_PER_PARTITION;
            boolean lostNothing = catchUp.hasLostNothing(partition);
            boolean mayAnswer = catchUp.mayAnswerWithin(MerkleTree.LEAF_LEVEL, leaf);
            if (!mayAnswer || (lostNothing && !tree.owned().get(partition))) {
                entries.add(MerkleWalk.mark(leaf, lostNothing));
            }
            for (MerkleLeafEntry entry : store.queries().leaf(leaf)) {
                entries.add(new LeafEntry(entry.token(), entry.timestamp(), entry.hash()));
            }
        }
        return new Reply.LeafEntries(entries);
    }

    public void fetch(NodeId from, Request.Fetch request, Consumer<Reply> onReply) {
        if (catchUp.readEligibility() != ReadEligibility.YES && failureDetector.mayAnswer(from)) {
            onReply.accept(
                    new Reply.Refused(
                            Reason.NOT_SYNCHRONISED,
                            self + " may hold what has been deleted since"));
        } else if (request.tokens().size() > MAX_TOKENS) {
            onReply.accept(unsupported("more than " + MAX_TOKENS + " cells asked for"));
        } else {
            List<KeyCell> cells = new ArrayList<>();
            Runnable done =
                    () -> {
                        long keys = cells.stream().filter(cell -> !cell.key().isHidden()).count();
                        cellsSent.merge(from, keys, Long::sum);
                        onReply.accept(new Reply.Cells(cells));
                    };
            read(
                    new ArrayDeque<>(request.tokens()),
                    MAX_FETCH_BYTES,
                    cells,
                    new DiskReadPacer(scheduler, clock),
                    done);
        }
    }

    private void read(
            Deque<Long> tokens,
            long remainingBytes,
            List<KeyCell> cells,
            DiskReadPacer pacer,
            Runnable done) {
        if (tokens.isEmpty() || remainingBytes <= 0) {
            done.run();
            return;
        }
        long token = tokens.remove();
        Runnable read =
                () -> {
                    List<KeyCell> found = store.byToken(token);
                    cells.addAll(found);
                    long left =
                            remainingBytes - found.stream().mapToLong(MerkleSync::bytesOf).sum();
                    pacer.next(() -> read(tokens, left, cells, pacer, done));
                };
        store.onceReadable(token, read, done);
    }

    private static Reply unsupported(String why) {
        return new Reply.Refused(Reason.UNSUPPORTED, why);
    }
}
