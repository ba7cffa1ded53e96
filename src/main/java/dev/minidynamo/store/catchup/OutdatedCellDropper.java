package dev.minidynamo.store.catchup;

import dev.minidynamo.store.hints.DroppableCells;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.IndexEntry;
import dev.minidynamo.store.storage.IndexEntryPage;
import dev.minidynamo.store.storage.IndexPageWalk;
import dev.minidynamo.store.storage.PurgeHorizon;
import dev.minidynamo.store.storage.WalStore;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Drops the old values of a folder that is behind the {@link PurgeHorizon}, from the store and from
 * the hints (P7). The node then fetches the values that still exist from the other owners.
 *
 * <p>A value is dropped if another owner of its key reports a removal that is later than the value
 * and than this folder. If no owner does, all of them were restored or lost. The value is then
 * kept, because it may be the last copy.
 */
final class OutdatedCellDropper {

    /** The number of cells that are dropped with one sync of the log. */
    private static final int PAGE_SIZE = 128;

    private final Ring ring;
    private final WalStore store;
    private final Supplier<List<? extends DroppableCells>> hints;
    private final Scheduler scheduler;

    private final PurgeHorizon horizon;

    /** Whether all cells of the current pass could be dropped or kept so far. */
    private boolean decided;

    /** The number of copies that were dropped since the start. */
    long dropped;

    OutdatedCellDropper(
            Ring ring,
            WalStore store,
            Supplier<List<? extends DroppableCells>> hints,
            Scheduler scheduler) {
        this.ring = ring;
        this.store = store;
        this.hints = hints;
        this.scheduler = scheduler;
        this.horizon = store.horizon();
    }

    /**
     * Goes once through all old cells. If each one is dropped or kept, the node is no longer
     * behind.
     */
    void drop(Runnable done) {
        long removed = horizon.highest().removed();
        List<DroppableCells> all = all();
        decided = all.stream().noneMatch(cells -> cells.isWritingBefore(removed));
        Scheduler.forEach(
                all,
                (cells, end) -> drop(cells, removed, end),
                () -> {
                    if (decided) {
                        horizon.consentTo(removed);
                    }
                    horizon.whenDurable(done);
                });
    }

    private List<DroppableCells> all() {
        List<DroppableCells> all = new ArrayList<>(hints.get());
        all.add(new StoredCopies());
        return all;
    }

    /** Whether the store or a hint has a cell from before a time. May search the whole index. */
    boolean holdsCellBefore(long millis) {
        for (DroppableCells cells : all()) {
            for (int leaf = 0; leaf != IndexEntryPage.END; ) {
                IndexEntryPage page = cells.writtenBefore(millis, leaf, 1);
                if (!page.entries().isEmpty()) {
                    return true;
                }
                leaf = page.nextLeaf();
            }
        }
        return false;
    }

    private void drop(DroppableCells cells, long beforeMillis, Runnable done) {
        IndexPageWalk.forEachPage(
                scheduler,
                leaf -> cells.writtenBefore(beforeMillis, leaf, PAGE_SIZE),
                (page, next) ->
                        Scheduler.forEach(
                                page, (cell, end) -> dropIfOutdated(cell, cells, end), next),
                done);
    }

    private void dropIfOutdated(IndexEntry cell, DroppableCells cells, Runnable done) {
        Consumer<Boolean> onDecided =
                isDecided -> {
                    decided &= isDecided;
                    done.run();
                };
        List<NodeId> owners = ring.owners(cell.key());
        if (cell.tombstone()) { // It cannot bring back a value.
            onDecided.accept(true);
        } else if (owners.stream().anyMatch(owner -> mayHaveRemoved(owner, cell))) {
            cells.drop(cell, onDecided);
        } else {
            onDecided.accept(owners.stream().allMatch(horizon::hasMessageFrom));
        }
    }

    private boolean mayHaveRemoved(NodeId owner, IndexEntry cell) {
        Horizon theirs = horizon.of(owner);
        return theirs != null
                && theirs.removed() > horizon.own().consented()
                && theirs.removed() > cell.version().wallMillis();
    }

    private final class StoredCopies implements DroppableCells {

        @Override
        public boolean isWritingBefore(long millis) {
            return store.cells().isWritingBefore(millis);
        }

        @Override
        public IndexEntryPage writtenBefore(long millis, int fromLeaf, int limit) {
            return store.writtenBefore(millis, fromLeaf, limit);
        }

        @Override
        public void drop(IndexEntry cell, Consumer<Boolean> done) {
            store.remove(
                    cell.key(),
                    cell.version(),
                    gone -> {
                        dropped += gone ? 1 : 0;
                        done.accept(gone);
                    });
        }
    }
}
