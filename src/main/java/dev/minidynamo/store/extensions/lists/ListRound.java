package dev.minidynamo.store.extensions.lists;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.FullOwnerRule;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.UnheardMembers;
import dev.minidynamo.store.coordinator.operation.Vote;
import dev.minidynamo.store.coordinator.operation.VoteCount;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.PageEntry;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The nodes' replies for one page of a list, and what follows from them (P15). It sends nothing.
 *
 * <p>No key is missed if, for each partition, R owners have answered that may answer reads of it.
 * While the ring changes, there may be too few such owners. Then all members have to answer,
 * because a read can find only what one of them has.
 *
 * <p>In this case they answer twice, because keys move meanwhile. Example: n1 lists its keys, n3
 * hands k over to n1 and drops it, and then n3 lists its keys. Neither page has k. But a node drops
 * a copy only when the owners have it, so k is on every page that n1 begins after that of n3.
 *
 * <p>A full owner may lack writes that others have acknowledged, so a list that would need its page
 * to have R waits for all nodes; see {@link FullOwnerRule}. A complete list always waits.
 *
 * <p>A node may return only a part of its keys. Its later keys are then unknown, so the page ends
 * at the first key at which a node stopped. Example: n1 returns the keys from a to f and has more,
 * and n2 returns the keys from a to k. The page ends at f.
 */
final class ListRound {

    /** The approximate memory of an entry of a page, without its key. */
    private static final int ENTRY_BYTES = 100;

    /**
     * A key that some node has listed.
     *
     * @param agreeing one of the owners if all that have answered have this entry, at least R of
     *     them can decide, and no node has a newer one; otherwise null
     * @param largestBytes the size of the largest value that a node has listed for the key
     */
    record Candidate(PageEntry entry, @Nullable NodeId agreeing, int largestBytes) {}

    /**
     * The candidates of a page in its order, and the key after which the next page begins.
     *
     * @param onlyDeletes whether the page has passed nothing but dead cells in transit
     */
    record Candidates(List<Candidate> keys, @Nullable Key next, boolean onlyDeletes) {}

    private final Ring ring;
    private final OperationOptions options;
    private final Predicate<NodeId> isFull;
    private final Set<NodeId> open;
    private final Map<NodeId, Reply.Page> pages = new TreeMap<>();
    private final Map<NodeId, Reply> failures = new TreeMap<>();

    /** The nodes with a page that had all their data before they began it. */
    private final Set<NodeId> withAllData = new TreeSet<>();

    /** The pages of the rounds before this one. */
    private final List<Reply.Page> earlierPages;

    ListRound(
            Ring ring,
            OperationOptions options,
            Predicate<NodeId> isFull,
            List<NodeId> asked,
            List<Reply.Page> earlierPages) {
        this.ring = ring;
        this.options = options;
        this.isFull = isFull;
        this.open = new TreeSet<>(asked);
        this.earlierPages = earlierPages;
    }

    void onPage(NodeId from, Reply.Listed reply) {
        open.remove(from);
        pages.put(from, reply.page());
        if (!reply.copying() && (reply.synchronised() || options.mode() != QuorumMode.STRICT)) {
            withAllData.add(from);
        }
    }

    void onFailure(NodeId from, Reply reply) {
        open.remove(from);
        failures.put(from, reply);
    }

    /** A round fails only when no node can answer any more, so that the refusal counts them all. */
    VoteCount.State state() {
        if (!open.isEmpty() && (options.complete() || needsFullOwner())) {
            return VoteCount.State.PENDING;
        }
        if (pages.size() == ring.nodes().size()
                || (answered() >= options.quorum() && !mayMissHints())) {
            return VoteCount.State.REACHED;
        }
        return open.isEmpty() ? VoteCount.State.IMPOSSIBLE : VoteCount.State.PENDING;
    }

    /** Whether all members have to answer once more, now that this round has its answers. */
    boolean needsSecondRound() {
        return earlierPages.isEmpty() && answered() < options.quorum();
    }

    /** Returns the pages of this round, and of those before it. */
    List<Reply.Page> pages() {
        List<Reply.Page> all = new ArrayList<>(earlierPages);
        all.addAll(pages.values());
        return all;
    }

    /** Records the members that have sent no page. */
    void addUnheardTo(UnheardMembers unheard) {
        for (NodeId node : ring.nodes()) {
            if (!pages.containsKey(node)) {
                unheard.add(node, failures.get(node), isFull.test(node));
            }
        }
    }

    private boolean needsFullOwner() {
        return !withAllData.stream().allMatch(this::canDecide)
                && fewestOwners(this::canDecide) < options.quorum();
    }

    /** A complete list has seen the hints that a full owner lacks, and a strict one needs none. */
    private boolean canDecide(NodeId node) {
        return withAllData.contains(node)
                && (options.complete()
                        || options.mode() == QuorumMode.STRICT
                        || !isFull.test(node)
                        || !FullOwnerRule.mayHideWrite(ring.members(), options.quorum()));
    }

    /** Returns the number of answers that count, for the partition with the fewest. */
    int answered() {
        return fewestOwners(withAllData::contains);
    }

    private int fewestOwners(Predicate<NodeId> counts) {
        return (int)
                ring.preferenceLists().stream()
                        .mapToLong(list -> list.owners().stream().filter(counts).count())
                        .min()
                        .orElse(0);
    }

    /**
     * Returns why the round has failed, with the owners of the partition that has the fewest
     * answers.
     */
    DecidingCause failure() {
        List<NodeId> owners =
                ring.preferenceLists().stream()
                        .map(PreferenceList::owners)
                        .min(
                                Comparator.comparingLong(nodes ->
                                        nodes.stream().filter(withAllData::contains).count()))
                        .orElseThrow();
        List<Vote> votes =
                owners.stream().map(node -> new Vote(node, null, exclusionOf(node))).toList();
        return new DecidingCause.Quorum(
                DecidingCause.Stage.LIST,
                DecidingCause.Quorum.State.MISSED,
                options.quorum(),
                votes,
                owners,
                options.timeoutMillis());
    }

    private @Nullable Exclusion exclusionOf(NodeId node) {
        if (withAllData.contains(node)) {
            return null;
        }
        Reply failure = failures.get(node);
        if (failure != null) {
            return Exclusion.ofFailure(failure);
        }
        return Exclusion.of(
                pages.containsKey(node)
                        ? Exclusion.Reason.CATCHING_UP
                        : Exclusion.Reason.UNREACHABLE);
    }

    /** Like a sloppy read, a sloppy list waits for the fallbacks of an owner that has failed. */
    private boolean mayMissHints() {
        return options.mode() != QuorumMode.STRICT
                && ring.preferenceLists().stream()
                        .filter(list -> list.owners().stream().anyMatch(this::hasFailed))
                        .anyMatch(list -> list.fallbacks().stream().anyMatch(open::contains));
    }

    private boolean hasFailed(NodeId node) {
        return !pages.containsKey(node) && !open.contains(node);
    }

    /**
     * Merges the pages, which all have this order, into at most {@code limit} candidates. A key for
     * which a complete list has found only dead cells in transit is left out. A cart is not,
     * because the entry of its newest delete can stand for an older hint with a value too.
     */
    Candidates merge(Comparator<Key> order, int limit, long nowMillis) {
        List<Cursor> cursors = cursors();
        List<Candidate> keys = new ArrayList<>();
        Key passed = null;
        boolean onlyDeletes = true;
        while (true) {
            PageEntry first = firstOf(cursors, order);
            boolean unknown = cursors.stream().anyMatch(Cursor::isAtUnknownKeys);
            if (first == null && !unknown) {
                return new Candidates(keys, null, onlyDeletes);
            }
            if (first == null || unknown || keys.size() == limit) {
                return new Candidates(keys, Objects.requireNonNull(passed), onlyDeletes);
            }
            Key key = first.key();
            boolean deleted =
                    options.complete()
                            && cursors.stream()
                                    .noneMatch(cursor -> cursor.mayHaveValue(key, nowMillis));
            if (deleted && !ring.keepsSiblings(key)) {
                cursors.forEach(cursor -> cursor.take(key));
            } else {
                keys.add(take(key, cursors));
            }
            onlyDeletes &= deleted;
            passed = key;
        }
    }

    /**
     * Returns the first key of all pages as the only candidate. It needs a read even if its owners
     * agree, because the pages have no deletes in transit.
     */
    Candidates firstKey(Comparator<Key> order) {
        List<Cursor> cursors = cursors();
        PageEntry first = firstOf(cursors, order);
        if (first == null) {
            return new Candidates(List.of(), null, /* onlyDeletes= */ false);
        }
        Candidate taken = take(first.key(), cursors);
        boolean more =
                firstOf(cursors, order) != null
                        || cursors.stream().anyMatch(Cursor::isAtUnknownKeys);
        return new Candidates(
                List.of(new Candidate(taken.entry(), /* agreeing= */ null, taken.largestBytes())),
                more ? first.key() : null,
                /* onlyDeletes= */ false);
    }

    private List<Cursor> cursors() {
        List<Cursor> cursors = new ArrayList<>();
        pages.forEach((node, page) -> cursors.add(new Cursor(node, page)));
        earlierPages.forEach(page -> cursors.add(new Cursor(null, page)));
        return cursors;
    }

    private static @Nullable PageEntry firstOf(List<Cursor> cursors, Comparator<Key> order) {
        PageEntry first = null;
        for (Cursor cursor : cursors) {
            PageEntry entry = cursor.peek();
            if (entry != null && (first == null || order.compare(entry.key(), first.key()) < 0)) {
                first = entry;
            }
        }
        return first;
    }

    /** Takes the entries of a key from all pages, and compares those of its owners. */
    private Candidate take(Key key, List<Cursor> cursors) {
        PreferenceList nodes = ring.preferenceList(key);
        PageEntry newest = null;
        PageEntry ofOwners = null;
        NodeId owner = null;
        int decidingOwners = 0;
        boolean alike = true;
        int largestBytes = 0;
        for (Cursor cursor : cursors) {
            PageEntry entry = cursor.take(key);
            if (entry != null
                    && (newest == null || entry.version().isNewerThan(newest.version()))) {
                newest = entry;
            }
            largestBytes = Math.max(largestBytes, entry == null ? 0 : entry.valueBytes());
            if (cursor.node != null && nodes.isOwner(cursor.node)) {
                ofOwners = ofOwners == null ? entry : ofOwners;
                owner = cursor.node;
                decidingOwners += canDecide(owner) ? 1 : 0;
                alike &= entry != null && entry.equals(ofOwners);
            }
        }
        PageEntry entry = Objects.requireNonNull(ofOwners == null ? newest : ofOwners);
        boolean agreed =
                alike
                        && decidingOwners >= options.quorum()
                        && entry.version().equals(Objects.requireNonNull(newest).version());
        return new Candidate(entry, agreed ? owner : null, largestBytes);
    }

    /** A position in the page of one node. */
    private static final class Cursor {

        /** Null for a page of an earlier round, which only adds candidates. */
        private final @Nullable NodeId node;

        private final Reply.Page page;
        private int next;

        Cursor(@Nullable NodeId node, Reply.Page page) {
            this.node = node;
            this.page = page;
        }

        @Nullable PageEntry peek() {
            return next < page.entries().size() ? page.entries().get(next) : null;
        }

        /** Returns the node's entry for a key, or null if it has none, and moves past it. */
        @Nullable PageEntry take(Key key) {
            PageEntry entry = peek();
            if (entry == null || !entry.key().equals(key)) {
                return null;
            }
            next++;
            return entry;
        }

        /** The last round lists a key only if the node has a value, even under a newer delete. */
        boolean mayHaveValue(Key key, long nowMillis) {
            PageEntry entry = peek();
            return entry != null
                    && entry.key().equals(key)
                    && (node != null || entry.deadSinceMillis() > nowMillis);
        }

        boolean isAtUnknownKeys() {
            return page.more() && next == page.entries().size();
        }
    }

    /** Returns the approximate number of bytes that an entry of a page takes in memory. */
    static int memoryOf(PageEntry entry) {
        return ENTRY_BYTES + entry.key().bytes().length;
    }
}
