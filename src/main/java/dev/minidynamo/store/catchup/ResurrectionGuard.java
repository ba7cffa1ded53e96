package dev.minidynamo.store.catchup;

import dev.minidynamo.store.hints.HandoffCellSource;
import dev.minidynamo.store.merkle.KeyCopySearch;
import dev.minidynamo.store.merkle.MerkleSync;
import dev.minidynamo.store.merkle.MerkleTree;
import dev.minidynamo.store.merkle.RepairStoreAndPeerAccess;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Inspected;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.IndexEntry;
import dev.minidynamo.store.storage.IndexEntryPage;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds values that were deleted while this node was away, and whose tombstones have been removed
 * since. Drops them from the hints and from the copies that this node no longer owns, and deletes
 * them again in the partitions that it owns (P7).
 *
 * <p>Example: n4 keeps a hint for n3 and is backed up. n3 gets the hint, the key is deleted, and
 * its tombstone is removed. Then n4 is restored from the backup. If it delivered the hint again,
 * the deleted value would come back.
 *
 * <p>A value was deleted if it is older than the grace period, N-W+1 owners that may answer for the
 * key do not hold the key, and all other nodes say that they have neither a copy nor a hint of it.
 * An acknowledged write was stored on W nodes, so at least one of them would still hold it if it
 * had not been deleted. A refusal or a timeout is never evidence of a delete.
 */
public final class ResurrectionGuard {

    private static final int AT_ONCE = 128;

    /**
     * The time for which this node waits for owners that refuse reads. Afterwards, it keeps the
     * cell, because these owners may be waiting for this node to catch up.
     */
    private static final long REFUSED_MILLIS = 10_000;

    private enum Verdict {
        KEPT,
        DELETED,
        UNKNOWN
    }

    private final RepairStoreAndPeerAccess node;
    private final MerkleTree tree;
    private final Supplier<List<? extends HandoffCellSource>> hints;
    private long firstMillis = -1;

    /** Whether all cells of the current pass could be checked so far. */
    private boolean decided;

    /** The tokens of old copies in own partitions that the other owners lack. */
    private final Set<Long> lacked = new HashSet<>();

    /** The number of copies of deleted values that were dropped or deleted since the start. */
    public long dropped;

    public ResurrectionGuard(
            RepairStoreAndPeerAccess node,
            MerkleTree tree,
            Supplier<List<? extends HandoffCellSource>> hints) {
        this.node = node;
        this.tree = tree;
        this.hints = hints;
    }

    /**
     * Records the entries of own partitions that all these owners lack.
     *
     * @param witnesses comparisons with N-W+1 owners that have lost nothing of the partitions
     */
    void suspect(BitSet partitions, List<MerkleSync> witnesses) {
        witnesses.getFirst().missing.stream()
                .filter(token -> partitions.get(Ring.partitionOf(token)))
                .filter(token -> witnesses.stream().allMatch(w -> w.missing.contains(token)))
                .forEach(lacked::add);
    }

    /**
     * Checks all cells that may have been deleted, and drops those that were.
     *
     * @param done gets whether every cell has been checked and, if it was deleted, dropped; if not,
     *     the caller should try again later
     */
    void drop(Consumer<Boolean> done) {
        firstMillis = firstMillis < 0 ? node.monotonicMillis() : firstMillis;
        List<HandoffCellSource> all = new ArrayList<>(hints.get());
        all.add(new StoredCopies());
        decided = true;
        check(all, node.reapedBeforeMillis(), () -> done.accept(decided));
    }

    /** The copies that this node no longer owns, and those that the other owners lack. */
    private final class StoredCopies implements HandoffCellSource {

        @Override
        public @Nullable NodeId target() {
            return null;
        }

        @Override
        public IndexEntryPage writtenBefore(long millis, int fromLeaf, int limit) {
            if (tree.notOwned() == 0 && lacked.isEmpty()) {
                return IndexEntryPage.NONE;
            }
            IndexEntryPage page = node.store().writtenBefore(millis, fromLeaf, limit);
            return new IndexEntryPage(
                    page.entries().stream()
                            .filter(cell ->
                                    !node.isOwner(cell.key())
                                            || lacked.contains(cell.key().token()))
                            .toList(),
                    page.nextLeaf());
        }

        /**
         * Removes a copy. An owner writes a tombstone with the next higher timestamp, because
         * another owner may have got the value from it.
         */
        @Override
        public void drop(IndexEntry cell, Consumer<Boolean> gone) {
            Consumer<Boolean> counted =
                    is -> {
                        dropped += is ? 1 : 0;
                        gone.accept(is);
                    };
            if (node.isOwner(cell.key())) {
                long after = cell.version().timestamp() + 1;
                Version version = new Version(after, node.self(), node.store().incarnation());
                Cell tombstone = new Cell.Tombstone(version);
                node.store()
                        .apply(cell.key(), tombstone, reply -> counted.accept(reply.isStored()));
            } else {
                node.store().giveUp(cell.key(), cell.version(), counted);
            }
        }
    }

    private void check(List<HandoffCellSource> left, long beforeMillis, Runnable done) {
        if (left.isEmpty()) {
            done.run();
            return;
        }
        HandoffCellSource cells = left.getFirst();
        node.eachPage(
                0,
                leaf -> cells.writtenBefore(beforeMillis, leaf, AT_ONCE),
                (page, next) ->
                        Scheduler.forEach(page, (cell, end) -> judge(cell, cells, end), next),
                () -> check(left.subList(1, left.size()), beforeMillis, done));
    }

    private void judge(IndexEntry cell, HandoffCellSource cells, Runnable end) {
        Consumer<Boolean> judged =
                is -> {
                    decided &= is;
                    end.run();
                };
        if (cell.tombstone()) { // it cannot bring back a value
            end.run();
            return;
        }
        Consumer<Verdict> decide =
                verdict -> {
                    switch (verdict) {
                        case KEPT -> judged.accept(true);
                        case UNKNOWN -> judged.accept(false);
                        case DELETED -> cells.drop(cell, judged);
                    }
                };
        survey(cell, cells.target(), decide);
    }

    /**
     * Asks all other nodes whether they hold anything of a key. They answer this even while they
     * catch up. The target of a hint may be down: it fills the same place as the hint, so a third
     * node has a copy of an acknowledged write.
     */
    private void survey(IndexEntry cell, @Nullable NodeId target, Consumer<Verdict> done) {
        Key key = cell.key();
        List<NodeId> up = node.peers().stream().filter(node.failureDetector()::isUp).toList();
        boolean all =
                node.peers().stream().allMatch(peer -> up.contains(peer) || peer.equals(target));
        Predicate<Reply> mayHold = reply -> reply instanceof Inspected held && mayHold(held, cell);
        BiPredicate<NodeId, Reply> saysNo =
                (_, reply) -> all && reply instanceof Inspected && !mayHold.test(reply);
        BiConsumer<List<Reply>, Boolean> judge =
                (replies, complete) -> {
                    if (replies.stream().anyMatch(mayHold)) {
                        done.accept(Verdict.KEPT);
                    } else if (!all || !complete) {
                        done.accept(Verdict.UNKNOWN);
                    } else if (target == null && node.isOwner(key)) {
                        // Comparisons have shown that enough owners lack this copy.
                        done.accept(Verdict.DELETED);
                    } else {
                        askOwners(cell, up, done);
                    }
                };
        new KeyCopySearch(node, up, new Request.Inspect(key), saysNo).run(judge);
    }

    private boolean mayHold(Inspected held, IndexEntry cell) {
        return !held.hints().isEmpty()
                || (held.own() != null
                        && !(held.tombstone() && isDeletedBy(held.own().version(), cell)));
    }

    /**
     * Whether a tombstone deletes the cell. It may be the last one, which its owner is about to
     * remove. The version of a cart's delete does not say which values it has deleted.
     */
    private boolean isDeletedBy(Version tombstone, IndexEntry cell) {
        return tombstone.isNewerThan(cell.version())
                && !cell.siblings()
                && !node.ring().keepsSiblings(cell.key());
    }

    /** Finds out whether N-W+1 owners lack a key although they have lost nothing. */
    private void askOwners(IndexEntry cell, List<NodeId> up, Consumer<Verdict> done) {
        Key key = cell.key();
        List<NodeId> owners = node.owners(key).stream().filter(up::contains).toList();
        node.askAll(
                owners,
                _ -> new Request.Read(key, null, false),
                replies -> done.accept(verdict(cell, replies)));
    }

    private boolean lacks(Reply ofOwner, IndexEntry cell) {
        return ofOwner instanceof Reply.Missing
                || (ofOwner instanceof Reply.Found(Cell.Tombstone(Version delete))
                        && isDeletedBy(delete, cell));
    }

    private Verdict verdict(IndexEntry cell, Map<NodeId, Reply> ofOwners) {
        ClusterConfig config = node.ring().members().config();
        long lacking =
                ofOwners.entrySet().stream()
                        .filter(reply -> lacks(reply.getValue(), cell))
                        .filter(reply -> !node.failureDetector().peer(reply.getKey()).wasBlank())
                        .count();
        if (lacking > config.n() - config.w()) {
            return Verdict.DELETED;
        }
        boolean waiting = node.monotonicMillis() - firstMillis < REFUSED_MILLIS;
        boolean unanswered =
                ofOwners.values().stream()
                        .anyMatch(reply ->
                                reply instanceof Reply.Failed
                                        || (waiting && reply instanceof Reply.Refused));
        return unanswered ? Verdict.UNKNOWN : Verdict.KEPT;
    }
}
