package dev.minidynamo.dashboard.keys;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Keeps the last count of each list that is open in a browser, and decides when the nodes count it
 * again: only after a change, and with pauses that limit the load on the nodes.
 */
public final class KeyListCache {

    /**
     * The number of lists that are cached. If there are more, the list that was requested least
     * recently is dropped.
     */
    static final int MAX_LISTS = 100;

    /**
     * The pause between two counts of a list is this time, multiplied by the number of keys on the
     * fullest node and by the number of open lists. Counting one key takes less than a tenth of
     * this time. The pause is not based on the duration of the last count, because that is mostly
     * waiting time while the nodes are busy, and that is exactly when the list changes.
     */
    private static final Duration PAUSE_PER_KEY = Duration.ofNanos(8_000);

    /**
     * A list that has not been requested for this time is dropped. A visible page requests its list
     * every second or, if it polls, every three seconds.
     */
    static final Duration WATCHED = Duration.ofSeconds(10);

    /**
     * One count of a list.
     *
     * @param state the state of the nodes before they counted
     * @param provisional whether another count may differ even if this state has not changed
     */
    public record Count(KeyListing listing, long atMillis, State state, boolean provisional) {}

    /**
     * The figures from the nodes' regular reports that show whether their keys have changed. As
     * long as this state stays the same, no list needs to be counted again.
     *
     * @param mostKeys the entries in the largest index, which a count has to go through
     */
    record State(long ringFingerprint, long mostKeys, List<NodeState> nodes) {

        private Map<String, Boolean> behindByNode() {
            return nodes.stream().collect(Collectors.toMap(NodeState::id, NodeState::behind));
        }

        static State of(ClusterSnapshot snapshot) {
            return new State(
                    snapshot.ring().fingerprint(),
                    snapshot.running()
                            .mapToLong(node -> node.report().store().keys())
                            .max()
                            .orElse(0),
                    snapshot.running().map(node -> NodeState.of(snapshot, node)).toList());
        }
    }

    /**
     * The figures of one node. Each write increases {@code records}. An expiry appends no record,
     * but changes {@code liveKeys}.
     */
    record NodeState(
            String id,
            long startedMillis,
            long records,
            long liveKeys,
            boolean hinted,
            boolean behind) {

        static NodeState of(ClusterSnapshot snapshot, NodeSnapshot node) {
            return new NodeState(
                    node.id(),
                    node.report().startedMillis(),
                    node.report().store().log().appended(),
                    node.report().store().liveKeys(),
                    snapshot.hintsFor(node.id()) > 0,
                    snapshot.lagOf(node).behind());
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
        long pause = PAUSE_PER_KEY.toNanos() * state.mostKeys * lists.size();
        if (!state.behindByNode().equals(last.count.state.behindByNode())) {
            // A node has fallen behind or caught up. Count at once, or the bars would contradict
            // the node's status in the column header.
            pause = 0;
        }
        boolean due =
                !last.counting
                        && (last.count.provisional || !state.equals(last.count.state))
                        && now - last.countedNanos >= pause;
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
