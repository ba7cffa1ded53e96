package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.DiskReadPacer;
import dev.minidynamo.store.antientropy.merkle.MerkleSync;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.hints.DroppableCells;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.SetAsideFolder;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.IndexEntryPage;
import dev.minidynamo.store.storage.index.IndexPageWalk;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Drops the old values of a folder that is behind the {@link PurgeHorizon}, from the store and from
 * the hints (P7). The node then fetches the values that still exist from the other owners.
 *
 * <p>A value is dropped if another owner of its key reports a removal that is later than the value
 * and than this folder. If no owner does, all of them were restored or lost. The value is then
 * kept, because it may be the last copy.
 *
 * <p>That owner may have a folder of another history. So a value is dropped only after it is
 * durable in the {@link SetAsideFolder} (P1). An expired value is dropped at once, which needs no
 * room (P9).
 */
final class OutdatedCellDropper {

    /** The number of cells that share one file when they are set aside, and one sync of the log. */
    private static final int PAGE_SIZE = 1_024;

    /** Bounds the values that are in memory at once. The last value may exceed it. */
    private static final int MAX_BATCH_BYTES = 2 << 20;

    private final Ring ring;
    private final WalStore store;
    private final Supplier<List<? extends DroppableCells>> hints;
    private final FailureDetector failureDetector;
    private final Scheduler scheduler;

    private final Clock clock;
    private final PurgeHorizon horizon;

    /** How the current pass over the old cells has gone so far. */
    private enum Pass {
        /** Each cell could be dropped or kept. */
        DECIDED,
        /** A cell could be neither dropped nor kept yet, so another pass is needed. */
        UNDECIDED,
        /** Cells could not be set aside, so this pass reads no more, and another one is needed. */
        BLOCKED
    }

    private Pass pass = Pass.DECIDED;

    /** The number of copies and hints that were dropped since the start. */
    long cellsDropped;

    /** The number of copies that were dropped since the start. */
    long copiesDropped;

    OutdatedCellDropper(
            NodeContext nodeContext,
            WalStore store,
            PurgeHorizon horizon,
            Supplier<List<? extends DroppableCells>> hints) {
        this.ring = nodeContext.ring();
        this.store = store;
        this.hints = hints;
        this.failureDetector = nodeContext.failureDetector();
        this.scheduler = nodeContext.scheduler();
        this.clock = nodeContext.clock();
        this.horizon = horizon;
    }

    /**
     * Goes once through all old cells. If each one is dropped or kept, the node is no longer
     * behind.
     */
    void drop(Runnable done) {
        long removed = horizon.highest().removed();
        List<DroppableCells> all = all();
        boolean isWriting = all.stream().anyMatch(cells -> cells.isWritingBefore(removed));
        pass = isWriting ? Pass.UNDECIDED : Pass.DECIDED;
        Scheduler.forEach(
                all,
                (cells, end) -> drop(cells, removed, end),
                () -> {
                    if (pass == Pass.DECIDED) {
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
                (page, next) -> new PageDrop(cells, outdatedAmong(page), next).start(),
                done);
    }

    private Deque<IndexEntry> outdatedAmong(List<IndexEntry> page) {
        Deque<IndexEntry> outdated = new ArrayDeque<>();
        for (IndexEntry cell : page) {
            if (cell.tombstone()) { // It cannot bring back a value.
                continue;
            }
            List<NodeId> owners = ring.owners(cell.key());
            if (owners.stream().anyMatch(owner -> mayHaveRemoved(owner, cell))) {
                outdated.add(cell);
            } else if (!owners.stream().allMatch(horizon::hasMessageFrom)) {
                markUndecided();
            }
        }
        return outdated;
    }

    private void markUndecided() {
        if (pass == Pass.DECIDED) {
            pass = Pass.UNDECIDED;
        }
    }

    private boolean mayHaveRemoved(NodeId owner, IndexEntry cell) {
        Horizon theirs = horizon.of(owner);
        return theirs != null
                && theirs.removed() > horizon.own().consented()
                && theirs.removed() > cell.version().wallMillis();
    }

    /**
     * Reads the outdated cells of one page in batches. Sets each batch aside, and then drops it.
     */
    private final class PageDrop {

        private final DroppableCells cells;
        private final Deque<IndexEntry> unread;
        private final Runnable done;
        private final DiskReadPacer pacer = new DiskReadPacer(scheduler, clock);
        private final List<KeyCell> batch = new ArrayList<>();
        private long batchBytes;

        PageDrop(DroppableCells cells, Deque<IndexEntry> unread, Runnable done) {
            this.cells = cells;
            this.unread = unread;
            this.done = done;
        }

        void start() {
            long now = Math.min(clock.wallMillis(), failureDetector.clusterMillis());
            Predicate<IndexEntry> isExpired =
                    cell -> cell.deadSinceMillis() < now && failureDetector.knowsMostClocks();
            List<IndexEntry> expired = unread.stream().filter(isExpired).toList();
            unread.removeIf(cell -> pass == Pass.BLOCKED || isExpired.test(cell));
            Scheduler.forEach(
                    expired, (cell, end) -> cells.dropDead(cell, counting(end)), this::readNext);
        }

        private void readNext() {
            if (!unread.isEmpty() && batchBytes < MAX_BATCH_BYTES) {
                read(unread.remove());
                pacer.next(this::readNext);
            } else if (batch.isEmpty()) {
                done.run();
            } else {
                store.setAside().add(List.copyOf(batch), this::onSetAside);
            }
        }

        private void read(IndexEntry entry) {
            Cell cell = cells.read(entry.key());
            if (cell != null && cell.version().equals(entry.version())) {
                batch.add(new KeyCell(entry.key(), cell));
                batchBytes += MerkleSync.bytesOf(batch.getLast());
            } else { // It was replaced meanwhile, or is damaged. The next pass looks again.
                markUndecided();
            }
        }

        private void onSetAside(boolean durable) {
            if (!durable) {
                pass = Pass.BLOCKED;
                done.run();
                return;
            }
            List<KeyCell> saved = List.copyOf(batch);
            batch.clear();
            batchBytes = 0;
            Scheduler.forEach(
                    saved, (cell, end) -> cells.drop(cell, counting(end)), this::readNext);
        }

        private Consumer<Boolean> counting(Runnable end) {
            return gone -> {
                if (gone) {
                    cellsDropped++;
                } else {
                    markUndecided();
                }
                end.run();
            };
        }
    }

    private final class StoredCopies implements DroppableCells {

        @Override
        public boolean isWritingBefore(long millis) {
            return store.cells().isWritingBefore(millis);
        }

        @Override
        public IndexEntryPage writtenBefore(long millis, int fromLeaf, int limit) {
            return store.queries().writtenBefore(millis, fromLeaf, limit);
        }

        @Override
        public @Nullable Cell read(Key key) {
            return store.cells().read(key);
        }

        @Override
        public void drop(KeyCell cell, Consumer<Boolean> done) {
            store.remove(cell, done.andThen(this::count));
        }

        @Override
        public void dropDead(IndexEntry dead, Consumer<Boolean> done) {
            store.removeDead(dead.key(), dead.version(), done.andThen(this::count));
        }

        private void count(boolean gone) {
            copiesDropped += gone ? 1 : 0;
        }
    }
}
