package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.antientropy.merkle.BackgroundRequests;
import dev.minidynamo.store.antientropy.merkle.KeyCopySearch;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.IndexEntryPage;
import dev.minidynamo.store.storage.index.IndexPageWalk;
import dev.minidynamo.store.version.CellMerge;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Shortens the stored version vectors of keys that keep siblings, even while clients write them.
 * (Dynamo §4.4 just removes the oldest entries, which may bring back replaced values.)
 *
 * <p>The first owner of a key merges the copies and hints of all nodes. The result has seen every
 * write that is too old to be still under way. So one version, the floor, can replace the entries
 * of all these writes.
 */
final class VectorPruner {

    /**
     * How old an entry of a version vector has to be before the floor replaces it, unless the grace
     * period is shorter. This is longer than a write can be under way, and than clocks can differ.
     */
    private static final long MIN_AGE_MILLIS = 600_000;

    /** Few, because pruning keeps several copies of each key in memory. */
    private static final int PAGE_SIZE = 4;

    private final NodeId self;
    private final Ring ring;
    private final WalStore store;
    private final BackgroundRequests requests;
    private final FailureDetector failureDetector;
    private final long graceBeganMillis;

    /** The time before which entries are replaced. */
    private final long beforeMillis;

    /**
     * @param graceBeganMillis the present time minus the grace
     */
    VectorPruner(
            NodeContext nodeContext,
            WalStore store,
            BackgroundRequests requests,
            long graceBeganMillis,
            long graceMillis) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.store = store;
        this.requests = requests;
        this.failureDetector = nodeContext.failureDetector();
        this.graceBeganMillis = graceBeganMillis;
        this.beforeMillis = graceBeganMillis + Math.max(0, graceMillis - MIN_AGE_MILLIS);
    }

    /**
     * Prunes long vectors as soon as possible, and short ones once the key has rested for the
     * grace.
     */
    void pruneAll(Scheduler scheduler, BooleanSupplier running, Runnable done) {
        IndexPageWalk.forEachPage(
                scheduler,
                leaf ->
                        running.getAsBoolean()
                                ? store.queries().siblings(graceBeganMillis, leaf, PAGE_SIZE)
                                : IndexEntryPage.NONE,
                (keys, next) -> Scheduler.forEach(keys, this::prune, next),
                done);
    }

    /** Shortens the version vector of a key, if it has old entries and all nodes answer. */
    private void prune(IndexEntry meta, Runnable done) {
        Key key = meta.key();
        if (!ring.owners(key).getFirst().equals(self)
                || !(store.read(key) instanceof Reply.Found(Siblings held))) {
            done.run();
            return;
        }
        Version floor =
                held.seen().stream()
                        .filter(entry -> entry.wallMillis() < beforeMillis)
                        .max(Version::compareTo)
                        .orElse(null);
        if (floor == null) {
            done.run();
            return;
        }
        new KeyCopySearch(ring, requests, new Request.Read(key, null, true), this::isCompleteReply)
                .run((replies, complete) -> {
                    if (complete) {
                        store(key, merged(held, replies).prunedUpTo(floor), done);
                    } else {
                        done.run();
                    }
                });
    }

    /**
     * Whether a reply shows all that a member holds of the key. A node that has to catch up may
     * answer with only a part of it.
     */
    private boolean isCompleteReply(NodeId member, Reply reply) {
        return (reply instanceof Reply.Found || reply instanceof Reply.Missing)
                && failureDetector.mayAnswer(member);
    }

    private static Siblings merged(Cell held, List<Reply> replies) {
        Cell all = held;
        for (Reply reply : replies) {
            all = reply instanceof Reply.Found(Cell copy) ? CellMerge.join(all, copy) : all;
        }
        return Siblings.of(all);
    }

    /** Writes to all owners, because anti-entropy leaves out a key that was just written. */
    private void store(Key key, Siblings pruned, Runnable done) {
        requests.askAll(
                ring.owners(key),
                _ -> BackgroundRequests.writeOf(new KeyCell(key, pruned)),
                _ -> done.run());
    }
}
