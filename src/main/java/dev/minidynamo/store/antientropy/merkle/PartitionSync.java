package dev.minidynamo.store.antientropy.merkle;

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

    /** What the comparison with one peer has yielded for one partition. */
    public enum PeerResult {
        /** This node has all that the peer has, and the peer may answer for the partition. */
        ANSWERS,
        /** This node has all that the peer has, but the peer has to catch up itself. */
        BEHIND,
        /** The round with the peer has not compared the partition. */
        UNFINISHED,
        /** There was no round with the peer. */
        NOT_ASKED;

        public boolean isCompared() {
            return this == ANSWERS || this == BEHIND;
        }
    }

    private final List<MerkleSync> rounds = new ArrayList<>();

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

    public void cancel() {
        rounds.forEach(MerkleSync::cancel);
    }

    public List<MerkleSync> rounds() {
        return List.copyOf(rounds);
    }

    public PeerResult result(int partition, NodeId peer) {
        for (MerkleSync round : rounds) {
            if (round.peer.equals(peer)) {
                if (!round.compared.get(partition)) {
                    return PeerResult.UNFINISHED;
                }
                return round.answeredFor.get(partition) ? PeerResult.ANSWERS : PeerResult.BEHIND;
            }
        }
        return PeerResult.NOT_ASKED;
    }

    /** Returns sets of partitions. Two partitions that are in the same sets have equal results. */
    public List<BitSet> resultSets() {
        List<BitSet> sets = new ArrayList<>();
        rounds.forEach(r -> sets.addAll(List.of(r.compared, r.answeredFor, r.intact)));
        return sets;
    }

    /** Whether a round has reached its limit of keys before everything was compared. */
    public boolean hasMore() {
        return rounds.stream().anyMatch(round -> round.hasMore);
    }

    /** Whether all rounds came to their end, but left out cells for which there is no room. */
    public boolean lackedOnlyRoom() {
        return rounds.stream().anyMatch(round -> round.lackedRoom)
                && rounds.stream().allMatch(round -> round.error.isEmpty() && !round.hasMore);
    }

    /** Returns the pause to make after the rounds, so that they do not slow down clients. */
    public long pauseMillis() {
        return rounds.stream().mapToLong(MerkleSync::pauseMillis).sum();
    }
}
