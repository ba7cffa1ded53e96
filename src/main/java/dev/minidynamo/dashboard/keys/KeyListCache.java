package dev.minidynamo.dashboard.keys;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.storage.KeyFolderQuery;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Keeps the last count of each list that is open in a browser, and decides when the nodes count it
 * again: only after a change, and only as often as they can afford.
 */
final class KeyListCache {

    /** Bounds the memory. The list that was requested least recently makes room. */
    static final int MAX_LISTS = 100;

    /**
     * The pause after a count, as a multiple of the time that all watched lists take. With the
     * garbage collection that follows, counting then needs less than a tenth of a core on a node.
     */
    private static final int PAUSE_PER_COUNT = 15;

    /** A visible page asks every second or, if it polls, every three seconds. */
    static final Duration WATCHED = Duration.ofSeconds(10);

    /**
     * One count of a list.
     *
     * @param cost the time that a node has needed for it
     * @param state the state before the count; null if a running node has failed to count
     */
    record Count(KeyListing listing, long atMillis, Duration cost, @Nullable State state) {}

    /** What the nodes report without counting. While it is the same, so is every list. */
    record State(long ringFingerprint, List<NodeState> nodes) {

        static State of(ClusterSnapshot snapshot) {
            return new State(
                    snapshot.ring().fingerprint(),
                    snapshot.running().map(node -> NodeState.of(snapshot, node)).toList());
        }
    }

    /** Each write appends a record. A value expires without one, but changes the live keys. */
    record NodeState(String id, long startedMillis, long records, long liveKeys, boolean hinted) {

        static NodeState of(ClusterSnapshot snapshot, NodeSnapshot node) {
            return new NodeState(
                    node.id(),
                    node.report().startedMillis(),
                    node.report().store().log().appended(),
                    node.report().store().liveKeys(),
                    snapshot.hintsFor(node.id()) > 0);
        }
    }

    /** {@code counting} says whether a caller of {@link #reuse} is making the next count. */
    private record Entry(Count count, long countedNanos, long askedNanos, boolean counting) {}

    private final SequencedMap<KeyFolderQuery, Entry> lists = new LinkedHashMap<>();
    private final LongSupplier nanoTime;

    KeyListCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the last count of a list. If it returns null, the caller must count, and then call
     * {@link #put} or {@link #remove}; other callers get the last count meanwhile.
     */
    synchronized @Nullable Count reuse(KeyFolderQuery query, State state) {
        long now = nanoTime.getAsLong();
        lists.values().removeIf(entry -> now - entry.askedNanos > WATCHED.toNanos());
        Entry last = lists.get(query);
        if (last == null) {
            return null;
        }
        long cost = lists.values().stream().mapToLong(entry -> entry.count.cost.toNanos()).sum();
        boolean due =
                !last.counting
                        && !state.equals(last.count.state)
                        && now - last.countedNanos >= PAUSE_PER_COUNT * cost;
        lists.putLast(query, new Entry(last.count, last.countedNanos, now, last.counting || due));
        return due ? null : last.count;
    }

    synchronized void put(KeyFolderQuery query, Count count) {
        long now = nanoTime.getAsLong();
        lists.putLast(query, new Entry(count, now, now, false));
        if (lists.size() > MAX_LISTS) {
            lists.pollFirstEntry();
        }
    }

    synchronized void remove(KeyFolderQuery query) {
        lists.remove(query);
    }
}
