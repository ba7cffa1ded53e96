package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.MerkleSync;
import dev.minidynamo.store.antientropy.merkle.MerkleSyncFactory;
import dev.minidynamo.store.ring.PartitionSets;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Copies a partition when it is read, so that a cluster stays as available as before while the ring
 * changes.
 *
 * <p>Example with N=3 and R=2: n4 takes the place of n3, and n1 dies before n4 has copied all its
 * partitions. A strict read needs two answers. n2 gives one. n4 first copies the key's partition
 * from n2 and n3, and then gives the other one.
 *
 * <p>Copying all partitions takes minutes, in which another owner can die. The cost is that such a
 * read takes more round trips.
 */
final class OnDemandPartitionCopier {

    /** The maximum number of partitions that are copied at the same time. */
    private static final int MAX_CONCURRENT_COPIES = 256;

    private final MerkleSyncFactory syncs;
    private final PartitionStateTracker partitions;
    private final UnfinishedRingChanges earlierRings;

    /** The actions that wait for a partition that is being copied, by partition. */
    private final Map<Integer, List<Runnable>> waiting = new TreeMap<>();

    OnDemandPartitionCopier(
            MerkleSyncFactory syncs,
            PartitionStateTracker partitions,
            UnfinishedRingChanges earlierRings) {
        this.syncs = syncs;
        this.partitions = partitions;
        this.earlierRings = earlierRings;
    }

    /**
     * Copies a partition from its earlier owners. Asks them all at once, and waits only until their
     * copies suffice.
     *
     * @param done runs afterwards, even if the copy fails; runs at once if too many partitions are
     *     being copied
     */
    void copy(int partition, Runnable done) {
        List<Runnable> others = waiting.get(partition);
        if (others != null) {
            others.add(done);
        } else if (waiting.size() < MAX_CONCURRENT_COPIES) {
            waiting.put(partition, new ArrayList<>(List.of(done)));
            begin(partition);
        } else {
            done.run();
        }
    }

    private void begin(int partition) {
        BitSet selection = PartitionSets.range(partition, partition + 1);
        long changes = partitions.changes();
        List<MerkleSync> open = new ArrayList<>();
        earlierRings
                .sources(selection)
                .keySet()
                .forEach(peer -> open.add(syncs.ofAllEntries(peer, selection)));
        if (open.isEmpty()) {
            end(partition);
        }
        for (MerkleSync round : List.copyOf(open)) {
            round.start(() -> {
                open.remove(round);
                if (changes == partitions.changes()) {
                    partitions.recordCopied(List.of(round), selection);
                }
                if (open.isEmpty() || !partitions.isOnlyToCopy(partition)) {
                    open.forEach(MerkleSync::cancel);
                    end(partition);
                }
            });
        }
    }

    private void end(int partition) {
        List<Runnable> actions = waiting.getOrDefault(partition, List.of());
        waiting.remove(partition);
        actions.forEach(Runnable::run);
    }
}
