package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply.LeafEntry;
import dev.minidynamo.store.storage.WalStore;

import java.util.BitSet;
import java.util.function.Predicate;

/** Prepares the comparisons of this node's store with those of its peers. */
public final class MerkleSyncFactory {

    private final NodeContext nodeContext;
    private final MerkleTree tree;
    private final WalStore store;
    private final BackgroundRequests requests;
    private final FailureDetector failureDetector;
    private final AntiEntropyOptions options;
    private long missedCellsFetched;

    public MerkleSyncFactory(
            NodeContext nodeContext,
            MerkleTree tree,
            WalStore store,
            BackgroundRequests requests,
            AntiEntropyOptions options) {
        this.nodeContext = nodeContext;
        this.tree = tree;
        this.store = store;
        this.requests = requests;
        this.failureDetector = nodeContext.failureDetector();
        this.options = options;
    }

    /** Prepares a round that fetches everything that is newer on the peer, however young it is. */
    public MerkleSync ofAllEntries(NodeId peer, BitSet partitions) {
        return of(peer, partitions, _ -> true);
    }

    /** Prepares a round; {@code wanted} decides which of the peer's newer entries are fetched. */
    public MerkleSync of(NodeId peer, BitSet partitions, Predicate<LeafEntry> wanted) {
        MerkleWalk walk = new MerkleWalk(tree, peer, store.queries()::leaf, partitions);
        return new MerkleSync(
                nodeContext, peer, walk, wanted, store, requests, options, this::onPulled);
    }

    /** Prepares a comparison that only names keys, and fetches nothing. */
    public UnmatchedKeySearch unmatchedKeys(NodeId peer) {
        return new UnmatchedKeySearch(nodeContext, tree, store.queries(), peer);
    }

    /**
     * Counts a fetched cell as missed, unless it is so young that its write may still be under way.
     * If young cells counted, clients that keep writing would make a round that never ends seem to
     * advance.
     */
    private void onPulled(Cell cell) {
        long ageMillis = failureDetector.clusterMillis() - cell.version().wallMillis();
        missedCellsFetched += Math.abs(ageMillis) >= options.youngMillis() ? 1 : 0;
    }

    /**
     * Returns the number of cells that all rounds have stored so far, including unfinished rounds.
     * Writes that may have been under way do not count.
     */
    public long missedCellsFetched() {
        return missedCellsFetched;
    }
}
