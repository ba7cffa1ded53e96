package dev.minidynamo.store.merkle;

import dev.minidynamo.store.model.NodeId;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/**
 * Compares this node's copies of some partitions with those of their other owners. The peers are
 * compared one after the other, so that nothing is fetched twice.
 */
public final class PartitionSync {

    public final List<MerkleSync> rounds = new ArrayList<>();

    /** Prepares one round with each peer, about the given partitions. */
    public PartitionSync(MerkleSyncFactory syncs, Map<NodeId, BitSet> partitions) {
        partitions.forEach((peer, ofPeer) -> rounds.add(syncs.ofAllEntries(peer, ofPeer)));
    }

    /** Starts the first round; {@code done} runs after the last one, unless they are cancelled. */
    public void start(Runnable done) {
        start(0, done);
    }

    private void start(int round, Runnable done) {
        if (round == rounds.size()) {
            done.run();
        } else {
            rounds.get(round).start(() -> start(round + 1, done));
        }
    }

    /** Returns the rounds with these peers. */
    public List<MerkleSync> with(List<NodeId> peers) {
        return rounds.stream().filter(round -> peers.contains(round.peer)).toList();
    }

    public boolean isCompared(int partition, NodeId peer) {
        return with(List.of(peer)).stream().anyMatch(round -> round.compared.get(partition));
    }
}
