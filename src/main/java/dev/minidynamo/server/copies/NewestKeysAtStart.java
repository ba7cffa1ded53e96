package dev.minidynamo.server.copies;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.IndexPageWalk;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The keys that were written last before a node started. {@link RecentCopyChanges} does not know
 * them, so the indexes are searched once for the highest versions. All methods are called on the
 * event loop.
 */
final class NewestKeysAtStart {

    /**
     * How many keys the search keeps. This is more than a report shows, because some of the keys
     * disappear later: hints are delivered, and tombstones are removed.
     */
    private static final int MAX_KEYS = 64;

    /**
     * How many index entries one step of the search reads. Such a step occupies the event loop for
     * less than a millisecond.
     */
    private static final int ENTRIES_PER_STEP = 1_024;

    private final List<IndexedCellLog> logs;
    private final NavigableSet<IndexEntry> oldestFirst =
            new TreeSet<>(Comparator.comparing(IndexEntry::version).thenComparing(IndexEntry::key));
    private boolean searched;

    NewestKeysAtStart(List<IndexedCellLog> logs) {
        this.logs = logs;
    }

    /** Begins the search, which goes on in the background. */
    void search(Scheduler scheduler) {
        Scheduler.forEach(
                logs,
                (log, done) ->
                        IndexPageWalk.forEachPage(
                                scheduler,
                                leaf -> log.page(Long.MAX_VALUE, leaf, ENTRIES_PER_STEP),
                                (entries, next) -> {
                                    entries.stream()
                                            .filter(entry -> !entry.key().isHidden())
                                            .forEach(this::offer);
                                    next.run();
                                },
                                done),
                () -> searched = true);
    }

    private void offer(IndexEntry entry) {
        oldestFirst.add(entry);
        if (oldestFirst.size() > MAX_KEYS) {
            oldestFirst.pollFirst();
        }
    }

    /**
     * Returns the found keys that the node still has, newest first. The stream is empty until the
     * search has ended.
     */
    Stream<Key> keys() {
        return searched
                ? oldestFirst.reversed().stream()
                        .map(IndexEntry::key)
                        .filter(key -> logs.stream().anyMatch(log -> log.entry(key) != null))
                : Stream.empty();
    }
}
