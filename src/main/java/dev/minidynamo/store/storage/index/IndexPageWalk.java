package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.ports.Scheduler;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/** Goes through the pages of an index, each in a task of its own, so that clients do not wait. */
public final class IndexPageWalk {

    private IndexPageWalk() {}

    /**
     * Runs an action for each page, and then {@code done}.
     *
     * @param pages returns the page that begins at a leaf
     * @param action gets the entries of a page, and runs its second argument when it is done
     */
    public static void forEachPage(
            Scheduler scheduler,
            IntFunction<IndexEntryPage> pages,
            BiConsumer<List<IndexEntry>, Runnable> action,
            Runnable done) {
        continueAt(0, scheduler, pages, action, done);
    }

    private static void continueAt(
            int leaf,
            Scheduler scheduler,
            IntFunction<IndexEntryPage> pages,
            BiConsumer<List<IndexEntry>, Runnable> action,
            Runnable done) {
        if (leaf == IndexEntryPage.END) {
            done.run();
        } else {
            IndexEntryPage page = pages.apply(leaf);
            Runnable next = () -> continueAt(page.nextLeaf(), scheduler, pages, action, done);
            action.accept(page.entries(), () -> scheduler.execute(next));
        }
    }
}
