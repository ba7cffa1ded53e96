package dev.minidynamo.store.replica;

import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;
import dev.minidynamo.store.version.CellMerge;
import dev.minidynamo.store.version.LastWriteWinsRule;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Carries out reads, writes and listings on the local store and hints. The requests come from the
 * coordinators of all nodes, including this one.
 *
 * <p>A write is refused if its timestamp is too far ahead of the clocks of most nodes. Otherwise,
 * it would win over every later write of its key (promise P8).
 */
public final class Replica {

    /**
     * The reply instead of a value that may have been deleted; see {@link PurgeHorizon#isOutdated}.
     */
    public static final Reply OUTDATED =
            new Reply.Refused(
                    Reason.STALE_MESSAGE, "the value is from before a removal of tombstones");

    static final Reply DISK_HANGS =
            new Reply.Refused(
                    Reason.OVERLOADED,
                    "values cannot be read in time, because the disk hangs or the processor is"
                            + " overloaded");

    /** Bounds the memory for refusals to some hundred kilobytes. */
    private static final int MAX_REFUSED_WRITES = 1_000;

    private final WalStore store;
    private final PurgeHorizon horizon;
    private final HintManager hints;
    private final Supplier<ReadEligibility> listEligibility;
    private final Function<Key, ReadEligibility> readEligibility;
    private final VersionSource versionSource;
    private final SiblingLimits siblingLimits;
    private final LargeReadLimit largeReads;

    /**
     * The latest writes that a full key has refused, with the reasons. Example: a client gets 409,
     * another one merges the values, and then a duplicate of the refused message arrives. There is
     * room now, but the write must not appear (P2).
     */
    private final Map<Version, String> refusedWrites = new LinkedHashMap<>();

    /**
     * @param listEligibility says whether this node may list its keys, or why not
     * @param readEligibility says whether this node may answer reads of a key, or why not
     */
    public Replica(
            WalStore store,
            PurgeHorizon horizon,
            HintManager hints,
            Supplier<ReadEligibility> listEligibility,
            Function<Key, ReadEligibility> readEligibility,
            VersionSource versionSource,
            SiblingLimits siblingLimits,
            LargeReadLimit largeReads) {
        this.store = store;
        this.horizon = horizon;
        this.hints = hints;
        this.listEligibility = listEligibility;
        this.readEligibility = readEligibility;
        this.versionSource = versionSource;
        this.siblingLimits = siblingLimits;
        this.largeReads = largeReads;
    }

    /** Stores a cell, or a hint; replies once it is as durable as {@code SyncMode} says. */
    public void write(NodeId from, Request.Write write, Consumer<Reply> onReply) {
        Reply refusal = refusalOf(from, write.cell());
        if (refusal != null) {
            onReply.accept(refusal);
        } else if (write.hintFor() != null) {
            hints.store(
                    write.hintFor(),
                    write.key(),
                    write.cell(),
                    reply -> onReply.accept(reply.isStored() ? new Reply.Written() : reply));
        } else if (write.cell() instanceof Siblings sent) {
            merge(write, sent, onReply);
        } else {
            apply(write, onReply);
        }
    }

    private @Nullable Reply refusalOf(NodeId from, Cell cell) {
        if (horizon.isOutdated(from, cell)) {
            return OUTDATED;
        }
        if (wouldMixWithOutdatedCells(cell)) {
            return Reply.Refused.CATCHING_UP;
        }
        return versionSource.isTooFarAhead(cell.version())
                ? new Reply.Refused(
                        Reason.CLOCK_AHEAD, "the timestamp is ahead of the majority's clocks")
                : null;
    }

    /** Siblings are merged with the cell on disk, so that cell has to be readable. */
    private void merge(Request.Write write, Siblings sent, Consumer<Reply> onReply) {
        Runnable merge =
                write.cause() == Request.Cause.CLIENT
                        ? () -> add(write, sent, onReply)
                        : () -> apply(write, onReply);
        store.onceReadable(write.key(), merge, () -> onReply.accept(DISK_HANGS));
    }

    /**
     * Whether a write has to wait until this node has dropped its outdated cells. An old value
     * would be dropped with them, although it was acknowledged. Siblings would be merged with them,
     * and keep them from being dropped.
     */
    private boolean wouldMixWithOutdatedCells(Cell cell) {
        return horizon.isBehind()
                && (cell instanceof Siblings
                        || cell.version().wallMillis() < horizon.highest().removed());
    }

    /**
     * Adds a client's write to the siblings of a key, and removes expired values. Refuses the write
     * if the key is full. Writes for other reasons are never refused, because their values have
     * been accepted before.
     */
    private void add(Request.Write write, Siblings sent, Consumer<Reply> onReply) {
        Reply stored = store.readNewest(write.key());
        Siblings held =
                stored instanceof Reply.Found(Cell cell) ? Siblings.of(cell) : Siblings.NONE;
        if (versionSource.knowsMajority()) { // Otherwise, this node's clock may be far ahead.
            held = held.withoutExpired(versionSource.nowMillis());
        }
        Siblings merged = siblingLimits.makeRoom(Siblings.of(CellMerge.join(held, sent)));
        String refusal = refusalOf(sent.version(), held, merged);
        if (refusal == null) {
            apply(new Request.Write(write.key(), merged, write.cause(), null), onReply);
        } else {
            onReply.accept(new Reply.Refused(Reason.CONFLICT, refusal));
        }
    }

    private @Nullable String refusalOf(Version write, Siblings held, Siblings merged) {
        String earlier = refusedWrites.get(write);
        String refusal = earlier == null ? siblingLimits.refusal(held, merged) : earlier;
        if (refusal != null) {
            refusedWrites.put(write, refusal);
            if (refusedWrites.size() > MAX_REFUSED_WRITES) {
                refusedWrites.remove(refusedWrites.keySet().iterator().next());
            }
        }
        return refusal;
    }

    private void apply(Request.Write write, Consumer<Reply> onReply) {
        store.apply(
                write.key(),
                write.cell(),
                reply -> {
                    switch (write.cause()) {
                        // After the reply, the sender may delete its own copy or hint. So this
                        // copy is synced first (P1).
                        case HINT, ANTI_ENTROPY -> store.whenSynced(() -> onReply.accept(reply));
                        case CLIENT, READ_REPAIR -> onReply.accept(reply);
                    }
                });
    }

    /**
     * Replies with this node's copy of a key. A sloppy read merges the copy with the hints that
     * this node holds for the key. Refuses if the node may lack writes ({@link ReadEligibility}),
     * if its disk hangs, or if it has no memory for the value.
     */
    public void read(Request.Read read, Consumer<Reply> onReply) {
        store.onceReadable(
                read.key(),
                () -> onReply.accept(largeReads.admit(() -> expectedBytes(read), () -> read(read))),
                () -> onReply.accept(DISK_HANGS));
    }

    private Reply read(Request.Read read) {
        Cell hinted = read.sloppy() ? hints.find(read.key()) : null;
        ReadEligibility eligibility = readEligibility.apply(read.key());
        if (eligibility == ReadEligibility.NOT_COMPARED) {
            // This node may hold only an old hint, from the time before it became an owner. The
            // coordinator would count this hint as the copy of an owner.
            return Reply.Refused.CATCHING_UP;
        }
        if (!eligibility.allows(read.sloppy())) {
            IndexEntry held = store.entry(read.key());
            boolean outdated =
                    hinted == null
                            || (held != null
                                    && LastWriteWinsRule.compare(held.version(), hinted.version())
                                            > 0);
            return outdated ? Reply.Refused.CATCHING_UP : toReply(hinted, read.known());
        }
        if (hinted == null && read.known() != null && store.holds(read.key(), read.known())) {
            return new Reply.Same();
        }
        // An empty node cannot know that a key was never written (P3).
        boolean mayLackKey = hinted == null && eligibility == ReadEligibility.NO_CLUSTER_YET;
        return switch (store.read(read.key())) {
            case Reply.Missing() ->
                    mayLackKey ? Reply.Refused.CATCHING_UP : toReply(hinted, read.known());
            case Reply.Found(Cell cell) ->
                    toReply(hinted == null ? cell : CellMerge.join(cell, hinted), read.known());
            case Reply damaged -> damaged;
        };
    }

    /** Returns the size of the largest value that a read would fetch from the disk. */
    private int expectedBytes(Request.Read read) {
        boolean known = read.known() != null && store.holds(read.key(), read.known());
        IndexEntry stored = known ? null : store.entry(read.key());
        return Math.max(
                stored == null ? 0 : stored.valueBytes(),
                read.sloppy() ? hints.largestValueBytes(read.key()) : 0);
    }

    private static Reply toReply(@Nullable Cell cell, @Nullable Version known) {
        if (cell == null) {
            return new Reply.Missing();
        }
        boolean same = !(cell instanceof Siblings) && cell.version().equals(known);
        return same ? new Reply.Same() : new Reply.Found(cell);
    }

    /**
     * Replies with the next keys for which this node has a value, as a copy or as a hint. A backup
     * that has met no peer yet refuses, because it cannot know which keys it lacks (P3).
     */
    public void scan(Request.ListKeys request, Consumer<Reply> onReply) {
        if (refusesLists()) {
            onReply.accept(Reply.Refused.CATCHING_UP);
        } else {
            store.queries().scan(request, hints.logs().values(), onReply::accept);
        }
    }

    /**
     * Like {@link #scan}, but for the hints and for the copies in partitions that are to be handed
     * over.
     */
    public void scanInTransit(
            Request.ListKeys request, BitSet toHandOver, Consumer<Reply> onReply) {
        if (refusesLists()) {
            onReply.accept(Reply.Refused.CATCHING_UP);
        } else {
            store.queries()
                    .scanInTransit(request, hints.logs().values(), toHandOver, onReply::accept);
        }
    }

    private boolean refusesLists() {
        return !listEligibility.get().allows(/* sloppy= */ true);
    }

    /** Returns what this node holds for a key, including hints. */
    public Reply inspect(Key key) {
        IndexEntry meta = store.entry(key);
        return new Reply.Inspected(
                meta == null ? null : meta.entry(meta.deadSinceMillis()),
                meta != null && meta.tombstone(),
                hints.heldFor(key));
    }
}
