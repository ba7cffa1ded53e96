package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * Counts the keys of an index by folder, and repeats the last answer while it is still true. The
 * dashboard asks all nodes after a change on any of them, so while one node catches up, the others
 * would scan their keys again and again.
 *
 * <p>Each node counts by itself, for each set of owners, so the dashboard can compare counts
 * without knowing the keys. A new count goes through all keys, so with a million keys the page is
 * about ten seconds behind.
 */
public final class KeyFolderCounter {

    private record Answer(long indexChanges, KeyFolderScan scan, KeyFolderPage page) {}

    private final Scheduler scheduler;
    private final KeyIndex index;

    private @Nullable Answer last;

    public KeyFolderCounter(Scheduler scheduler, KeyIndex index) {
        this.scheduler = scheduler;
        this.index = index;
    }

    /**
     * Passes the page to {@code done}, perhaps before this method returns.
     *
     * @param sinceMillis the time from which a write counts as {@link KeyFolderPage.Tally#recent}
     */
    public void count(
            Ring ring,
            KeyFolderQuery query,
            long nowMillis,
            long sinceMillis,
            Consumer<KeyFolderPage> done) {
        if (last != null
                && last.indexChanges == index.changes()
                && last.scan.alsoAnswers(ring, query, nowMillis, sinceMillis)) {
            done.accept(last.page);
            return;
        }
        long changesBefore = index.changes();
        KeyFolderScan scan =
                new KeyFolderScan(scheduler, index, ring, query, nowMillis, sinceMillis);
        scan.run(page -> {
            last = new Answer(changesBefore, scan, page);
            done.accept(page);
        });
    }
}
