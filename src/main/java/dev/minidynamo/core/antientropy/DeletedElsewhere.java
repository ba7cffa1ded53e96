package dev.minidynamo.core.antientropy;

import dev.minidynamo.core.hints.CellsForOthers;
import dev.minidynamo.core.ring.Ring;
import dev.minidynamo.model.Cell;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.Siblings;
import dev.minidynamo.model.Version;
import dev.minidynamo.model.ports.Scheduler;
import dev.minidynamo.model.protocol.Reply;
import dev.minidynamo.model.protocol.Reply.Inspected;
import dev.minidynamo.model.protocol.Request;
import dev.minidynamo.storage.store.EntryPage;
import dev.minidynamo.storage.store.StoredMeta;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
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
 * key do not hold the key, and no other node holds it either. An acknowledged write was stored on W
 * nodes, so at least one of them would still hold it if it had not been deleted.
 */
final class DeletedElsewhere {

    private static final int AT_ONCE = 128;

    /**
     * The time for which this node waits for peers that refuse to answer. Afterwards, it decides
     * about the cells without the data of these peers.
     */
    private static final long REFUSED_MILLIS = 10_000;

    private enum Verdict {
        KEPT,
        DELETED,
        UNKNOWN
    }

    private final OwnNode node;
    private final MerkleTree tree;
    private final Supplier<List<? extends CellsForOthers>> hints;
    private long firstMillis = -1;

    /** Whether all cells of the current pass could be checked so far. */
    private boolean decided;

    /** The tokens of old copies in own partitions that the other owners lack. */
    private final Set<Long> lacked = new HashSet<>();

    /** The number of copies of deleted values that were dropped or deleted since the start. */
    long dropped;

    DeletedElsewhere(
            OwnNode node, MerkleTree tree, Supplier<List<? extends CellsForOthers>> hints) {
        this.node = node;
        this.tree = tree;
        this.hints = hints;
    }

    /**
     * Records the entries of own partitions that all these owners lack.
     *
     * @param witnesses comparisons with N-W+1 owners that have lost nothing of the partitions
     */
    void suspect(BitSet partitions, List<Round> witnesses) {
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
        List<CellsForOthers> all = new ArrayList<>(hints.get());
        all.add(new StoredCopies());
        decided = true;
        check(all, node.reapedBeforeMillis(), () -> done.accept(decided));
    }

    /** The copies that this node no longer owns, and those that the other owners lack. */
    private final class StoredCopies implements CellsForOthers {

        @Override
        public @Nullable NodeId target() {
            return null;
        }

        @Override
        public EntryPage writtenBefore(long millis, int fromLeaf, int limit) {
            if (tree.notOwned() == 0 && lacked.isEmpty()) {
                return EntryPage.NONE;
            }
            EntryPage page = node.store().writtenBefore(millis, fromLeaf, limit);
            return new EntryPage(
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
        public void drop(StoredMeta cell, Consumer<Boolean> gone) {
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

    private void check(List<CellsForOthers> left, long beforeMillis, Runnable done) {
        if (left.isEmpty()) {
            done.run();
            return;
        }
        CellsForOthers cells = left.getFirst();
        node.eachPage(
                0,
                leaf -> cells.writtenBefore(beforeMillis, leaf, AT_ONCE),
                (page, next) ->
                        Scheduler.forEach(page, (cell, end) -> judge(cell, cells, end), next),
                () -> check(left.subList(1, left.size()), beforeMillis, done));
    }

    private void judge(StoredMeta cell, CellsForOthers cells, Runnable end) {
        Consumer<Boolean> judged =
                is -> {
                    decided &= is;
                    end.run();
                };
        if (cell.tombstone()) { // it cannot bring back a value
            end.run();
            return;
        }
        askAll(
                cell,
                replies -> {
                    switch (verdict(cell, cells.target(), replies)) {
                        case KEPT -> judged.accept(true);
                        case UNKNOWN -> judged.accept(false);
                        case DELETED -> cells.drop(cell, judged);
                    }
                });
    }

    /**
     * Asks the owners whether they may answer for the key and hold it. Asks all other nodes which
     * copy and which hints they hold for it.
     */
    private void askAll(StoredMeta cell, Consumer<Map<NodeId, Reply>> done) {
        List<NodeId> owners = node.owners(cell.key());
        Request read = new Request.Read(cell.key(), cell.version(), false);
        Request inspect = new Request.Inspect(cell.key());
        List<NodeId> up = new ArrayList<>(node.peers());
        up.removeIf(peer -> !node.failureDetector().isUp(peer));
        node.askAll(up, peer -> owners.contains(peer) ? read : inspect, done);
    }

    private Verdict verdict(StoredMeta cell, @Nullable NodeId target, Map<NodeId, Reply> replies) {
        if (replies.values().stream().anyMatch(reply -> isHeld(cell, reply))) {
            return Verdict.KEPT;
        }
        List<NodeId> owners = node.owners(cell.key());
        long lacking =
                owners.stream()
                        .filter(owner -> lacks(replies.get(owner)))
                        .filter(owner -> !node.failureDetector().peer(owner).wasBlank())
                        .count();
        boolean own = target == null && owners.contains(node.self());
        boolean all =
                node.peers().stream()
                        .filter(peer -> !peer.equals(target))
                        .filter(peer -> !own || !owners.contains(peer))
                        .allMatch(peer -> isAnswer(replies.get(peer), own));
        if (!all) {
            return Verdict.UNKNOWN;
        }
        int needed = owners.size() + 1 - node.ring().members().config().w();
        // That enough owners lack a copy of this owner is known from comparisons.
        return own || lacking >= needed ? Verdict.DELETED : Verdict.KEPT;
    }

    /** Whether an owner lacks the cell. A cart that it has instead was started after the delete. */
    private static boolean lacks(@Nullable Reply reply) {
        return reply instanceof Reply.Missing || reply instanceof Reply.Found;
    }

    private boolean isAnswer(@Nullable Reply reply, boolean own) {
        return lacks(reply)
                || reply instanceof Inspected
                || (reply instanceof Reply.Refused
                        && !own
                        && node.monotonicMillis() - firstMillis >= REFUSED_MILLIS);
    }

    /**
     * Whether a reply shows that a node still holds the key. If the cell has siblings, the other
     * copy must have seen its newest write. Otherwise the copy may belong to a shopping cart that
     * was started after the delete. A node that is no owner returns only its newest version, which
     * must not be newer.
     */
    private static boolean isHeld(StoredMeta cell, Reply reply) {
        long newest = cell.siblings() ? cell.version().timestamp() : Long.MAX_VALUE;
        return switch (reply) {
            case Reply.Same() -> true;
            case Reply.Found(var found) ->
                    !cell.siblings() || Siblings.of(found).hasSeen(cell.version());
            case Inspected(var own, _, var held) ->
                    (own != null && own.version().timestamp() <= newest)
                            || held.stream().anyMatch(h -> h.version().timestamp() <= newest);
            default -> false;
        };
    }
}
