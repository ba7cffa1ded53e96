package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.antientropy.merkle.MerkleWalk.Differences;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.protocol.Reply.LeafEntry;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One comparison with one peer. It goes down the two Merkle trees to the keys that differ, and
 * fetches the cells that are newer on the peer. The peer fetches the cells that are newer on this
 * node in its own rounds.
 */
public final class MerkleSync {

    /** Bounds the time for which the peer reads its disk for one request. */
    private static final int MAX_TOKENS_PER_FETCH = 512;

    /** The time within which a healthy peer answers a request. */
    private static final long SLOW_MILLIS = 100;

    private final NodeId self;
    private final MerkleWalk walk;
    private final Predicate<LeafEntry> wanted;
    private final WalStore store;
    private final BackgroundRequests requests;
    private final FailureDetector failureDetector;
    private final Clock clock;
    private final AntiEntropyOptions options;
    private final Consumer<Cell> onPulled;

    private Runnable ended = () -> {};
    private long startedMillis;
    private int maxKeys;
    private boolean cancelled;

    /** The time since which this round has been waiting for the peer, or null. */
    private @Nullable Long askedMillis;

    private boolean wasSlow;

    /** The tokens of the cells that are newer on the peer and still have to be fetched. */
    private final Deque<Long> tokens = new ArrayDeque<>();

    public final NodeId peer;

    /** Partitions of which this node now has everything that the peer has. */
    public final BitSet compared = new BitSet();

    /** The compared partitions for which the peer may answer. */
    public final BitSet answeredFor = new BitSet();

    /** The compared partitions of which the peer has lost nothing that it stored as an owner. */
    public final BitSet intact = new BitSet();

    public long entriesListed;
    public long differing;
    public long pulled;

    /** The part of {@link #pulled} that users are told about, which leaves out hidden keys. */
    public long pulledClientKeys;

    public long bytes;

    /** Whether the round reached its limit of keys before everything was compared. */
    public boolean hasMore;

    /** Whether a cell was left out, because this node's disk or its memory for keys is full. */
    public boolean lackedRoom;

    /** The reason why the round failed, or empty. */
    public String error = "";

    MerkleSync(
            NodeContext nodeContext,
            NodeId peer,
            MerkleWalk walk,
            Predicate<LeafEntry> wanted,
            WalStore store,
            BackgroundRequests requests,
            AntiEntropyOptions options,
            Consumer<Cell> onPulled) {
        this.self = nodeContext.self();
        this.walk = walk;
        this.wanted = wanted;
        this.store = store;
        this.requests = requests;
        this.failureDetector = nodeContext.failureDetector();
        this.clock = nodeContext.clock();
        this.options = options;
        this.onPulled = onPulled;
        this.peer = peer;
        this.maxKeys = options.maxKeysPerRound();
    }

    /** Lowers the number of fetched keys at which this round ends. */
    public void endAfter(int keys) {
        maxKeys = Math.min(maxKeys, keys);
    }

    /** Starts the round; {@code done} runs once at its end, unless the round is cancelled. */
    public void start(Runnable done) {
        ended = done;
        startedMillis = clock.monotonicMillis();
        continueWalk();
    }

    /** Ends the round silently; later answers are ignored. */
    public void cancel() {
        cancelled = true;
    }

    /** Returns the pause to make after the round, so that repair does not slow down clients. */
    public long pauseMillis() {
        long min = pulled * 1_000 / options.maxKeysPerSecond();
        return Math.max(0, min - durationMillis());
    }

    /** Whether the peer has let this round wait for an answer, now or earlier. */
    public boolean isSlow() {
        return wasSlow
                || (askedMillis != null && clock.monotonicMillis() - askedMillis > SLOW_MILLIS);
    }

    public long durationMillis() {
        return clock.monotonicMillis() - startedMillis;
    }

    private void continueWalk() {
        Request request = hasMore ? null : walk.next();
        if (request == null) {
            ended.run();
            return;
        }
        ask(
                request,
                reply -> {
                    Differences found = walk.onReply(reply);
                    if (found == null) {
                        fail(reply);
                    } else {
                        repair(found);
                    }
                });
    }

    private void fail(Reply reply) {
        error =
                switch (reply) {
                    case Reply.Refused refused -> refused.reason() + ": " + refused.detail();
                    case Reply.Failed failed -> failed.failure() + ": " + failed.detail();
                    default -> "an answer that does not fit the question";
                };
        ended.run();
    }

    private void ask(Request request, Consumer<Reply> onReply) {
        askedMillis = clock.monotonicMillis();
        requests.send(
                peer,
                request,
                reply -> {
                    wasSlow = isSlow();
                    askedMillis = null;
                    if (!cancelled) {
                        bytes += bytesOf(reply);
                        entriesListed +=
                                reply instanceof Reply.LeafEntries l ? l.entries().size() : 0;
                        onReply.accept(reply);
                    }
                });
    }

    private void repair(Differences found) {
        differing += found.count + found.missing.size();

        for (LeafEntry entry : found.newer) {
            if (wanted.test(entry) && store.hasRoomFor(entry.token())) {
                tokens.add(entry.token());
            } else {
                lackedRoom |= !store.hasRoomFor(entry.token());
                markIncomplete(found, entry.token());
            }
        }
        fetch(found);
    }

    /** Records that this node has not got a cell, so that its partition has not been compared. */
    private static void markIncomplete(Differences found, long token) {
        found.partitions.clear(Ring.partitionOf(token));
    }

    private void fetch(Differences found) {
        if (cancelled) {
            return;
        }
        if (tokens.isEmpty()) {
            recordCompared(found);
            continueWalk();
            return;
        }
        List<Long> batch = new ArrayList<>();
        while (batch.size() < MAX_TOKENS_PER_FETCH && !tokens.isEmpty()) {
            batch.add(tokens.remove());
        }
        ask(
                new Request.Fetch(batch),
                reply -> {
                    if (reply instanceof Reply.Cells(List<KeyCell> cells)) {
                        cells.forEach(cell -> batch.remove(cell.key().token()));
                        // The peer limits the size of its answers. So the remaining cells are
                        // requested again, until an answer is empty.
                        batch.forEach(
                                cells.isEmpty()
                                        ? token -> markIncomplete(found, token)
                                        : tokens::add);
                        Scheduler.forEach(
                                cells, (cell, end) -> store(cell, found, end), () -> fetch(found));
                    } else {
                        fail(reply);
                    }
                });
    }

    /** Writes a fetched cell by a request to this node, which checks it like all other writes. */
    private void store(KeyCell cell, Differences found, Runnable end) {
        Consumer<Reply> onReply =
                reply -> {
                    if (reply.isStored()) {
                        pulled++;
                        pulledClientKeys += cell.key().isHidden() ? 0 : 1;
                        onPulled.accept(cell.cell());
                    } else {
                        lackedRoom |= reply.isRefusal(Reply.Reason.DISK_FULL);
                        markIncomplete(found, cell.key().token());
                    }
                    end.run();
                };
        requests.send(self, BackgroundRequests.writeOf(cell), onReply);
    }

    private void recordCompared(Differences found) {
        hasMore = pulled >= maxKeys;
        compared.or(found.partitions);
        if (failureDetector.mayAnswer(peer)) {
            answeredFor.or(PartitionSets.and(found.answeredFor, found.partitions));
            intact.or(PartitionSets.and(found.intact, found.partitions));
        }
    }

    private static long bytesOf(Reply reply) {
        return switch (reply) {
            case Reply.Hashes(List<Long> hashes) -> 8L * hashes.size();
            case Reply.LeafEntries(List<LeafEntry> entries) -> 24L * entries.size();
            case Reply.Cells(List<KeyCell> cells) ->
                    cells.stream().mapToLong(MerkleSync::bytesOf).sum();
            default -> 0;
        };
    }

    public static long bytesOf(KeyCell cell) {
        int type = cell.cell() instanceof Cell.Live live ? live.contentType().length() : 0;
        return 24L + cell.key().bytes().length + cell.cell().valueBytes() + type;
    }
}
