package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.MerkleSync;
import dev.minidynamo.store.antientropy.merkle.MerkleSyncFactory;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.ring.PartitionSets;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies the partitions that this node has taken over from their earlier owners, a slice at a time.
 *
 * <p>The earlier owners take turns, so that nothing is fetched twice and clients are not slowed
 * down. A slow owner does not hold up the others, because any N-W+1 of them suffice ({@link
 * PartitionCopyProgress}). The others go on beside it, and in the end copy its slice too.
 */
final class PartitionTransfer {

    /** A thirty-second of the ring, so that the earlier owners take turns often. */
    private static final int SLICE_PARTITIONS = 512;

    /** A partition counts as copied only at the end of a round, so rounds are short. */
    private static final int MAX_KEYS_PER_ROUND = 2_000;

    /** The pause before an owner that has failed, or lacks partitions, is asked again. */
    private static final long RETRY_MILLIS = 1_000;

    private final MerkleSyncFactory syncs;
    private final PartitionStateTracker partitions;
    private final UnfinishedRingChanges earlierRings;
    private final Scheduler scheduler;
    private final Clock clock;

    /** The earlier owners; the one whose last turn is longest ago comes first. */
    private final Map<NodeId, Source> sources = new LinkedHashMap<>();

    private long pausedUntilMillis = Long.MIN_VALUE;

    /** The state of the copy from one earlier owner. */
    private static final class Source {
        @Nullable MerkleSync round;

        /** The partitions of the current round; empty between rounds. */
        BitSet slice = new BitSet();

        /** The partitions that are not requested again until all others have been. */
        final BitSet tried = new BitSet();

        long retryMillis = Long.MIN_VALUE;
    }

    PartitionTransfer(
            MerkleSyncFactory syncs,
            PartitionStateTracker partitions,
            UnfinishedRingChanges earlierRings,
            Scheduler scheduler,
            Clock clock) {
        this.syncs = syncs;
        this.partitions = partitions;
        this.earlierRings = earlierRings;
        this.scheduler = scheduler;
        this.clock = clock;
    }

    /** Ends all rounds. Their answers are ignored. */
    void cancel() {
        for (Source source : sources.values()) {
            if (source.round != null) {
                source.round.cancel();
            }
        }
        sources.clear();
    }

    /**
     * Starts the next round, unless a round with a fast owner is under way.
     *
     * @param roundEnded runs after that round, when this method should be called again
     */
    void proceed(Runnable roundEnded) {
        long now = clock.monotonicMillis();
        if (partitions.toCopy().isEmpty()
                || now < pausedUntilMillis
                || sources.values().stream()
                        .anyMatch(source -> source.round != null && !source.round.isSlow())) {
            return;
        }
        Map<NodeId, BitSet> wanted = earlierRings.sources(partitions.onlyToCopy());
        wanted.keySet().forEach(peer -> sources.computeIfAbsent(peer, _ -> new Source()));
        for (Map.Entry<NodeId, Source> next : sources.entrySet()) {
            Source source = next.getValue();
            BitSet available = wanted.get(next.getKey());
            if (available == null || source.round != null || now < source.retryMillis) {
                continue;
            }
            source.slice = nextSlice(PartitionSets.without(available, source.tried));
            if (!source.slice.isEmpty()) {
                begin(next.getKey(), source, roundEnded);
                return;
            }
            // All partitions that this owner could supply have been tried, and are still needed.
            // They are requested again after a pause.
            source.tried.clear();
            source.retryMillis = now + RETRY_MILLIS;
        }
    }

    /**
     * Returns some of these partitions. Prefers those that no other round is copying, and among
     * them those that another owner has sent already, because one more round can complete them.
     */
    private BitSet nextSlice(BitSet candidates) {
        BitSet free = (BitSet) candidates.clone();
        BitSet begun = new BitSet();
        for (Source other : sources.values()) {
            free.andNot(other.slice);
            begun.or(other.tried);
        }
        begun.and(free);
        BitSet best = free.isEmpty() ? candidates : free;
        BitSet slice = new BitSet();
        (begun.isEmpty() ? best : begun).stream().limit(SLICE_PARTITIONS).forEach(slice::set);
        return slice;
    }

    private void begin(NodeId peer, Source source, Runnable roundEnded) {
        sources.remove(peer);
        sources.put(peer, source);
        long changes = partitions.changes();
        MerkleSync round = syncs.ofAllEntries(peer, source.slice);
        round.endAfter(MAX_KEYS_PER_ROUND);
        source.round = round;
        round.start(() -> {
            partitions.markDamagedAsLost();
            if (changes == partitions.changes()) {
                partitions.recordCopied(List.of(round), source.slice);
                source.tried.or(round.hasMore ? round.compared : source.slice);
            }
            end(source, round, roundEnded);
        });
    }

    private void end(Source source, MerkleSync round, Runnable roundEnded) {
        long now = clock.monotonicMillis();
        source.round = null;
        source.slice = new BitSet();
        if (!round.error.isEmpty()) {
            source.retryMillis = now + RETRY_MILLIS;
        }
        long pause = round.pauseMillis();
        pausedUntilMillis = now + pause;
        scheduler.after(pause, roundEnded);
    }
}
