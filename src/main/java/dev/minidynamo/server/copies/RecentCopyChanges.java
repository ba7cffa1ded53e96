package dev.minidynamo.server.copies;

import dev.minidynamo.api.LocalCopiesReport.Change;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.store.storage.index.IndexEntry;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Remembers which copies and hints of a node changed last, and why. All methods are called on the
 * event loop.
 */
final class RecentCopyChanges {

    /**
     * How many changes are remembered: several times the number of keys that a dashboard asks for
     * at once.
     */
    static final int MAX_CHANGES = 256;

    private final IndexedCellLog store;
    private final Clock clock;
    private final SequencedMap<Subject, Entry> changes = new LinkedHashMap<>();
    private long count;
    private long hintsReceived;

    /**
     * Identifies this node's copy of a key or, if {@code hintFor} is not null, the hint that this
     * node keeps of the key for the node {@code hintFor}.
     */
    private record Subject(Key key, @Nullable NodeId hintFor) {}

    private record Entry(long number, Cause cause, NodeId from, long atNanos) {}

    RecentCopyChanges(IndexedCellLog store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Returns a handler that passes every request on, and records the writes among them. */
    RequestHandler observing(RequestHandler handler) {
        return (from, request, onReply) ->
                handler.handle(
                        from,
                        request,
                        request instanceof Request.Write write
                                ? recording(from, write, onReply)
                                : onReply);
    }

    private Consumer<Reply> recording(NodeId from, Request.Write write, Consumer<Reply> onReply) {
        // A repair is acknowledged even if the node already had the cell. So the index entries
        // before and after it are compared, to see whether it has changed anything.
        boolean repair = write.cause() != Cause.CLIENT && write.hintFor() == null;
        IndexEntry before = repair ? store.entry(write.key()) : null;
        return reply -> {
            if (write.cause() == Cause.HINT && reply.isStored() && !write.key().isHidden()) {
                hintsReceived++;
            }
            boolean unchanged = repair && Objects.equals(before, store.entry(write.key()));
            if (reply instanceof Reply.Written && !unchanged && !write.key().isHidden()) {
                add(from, write);
            }
            onReply.accept(reply);
        };
    }

    private void add(NodeId from, Request.Write write) {
        Entry entry = new Entry(++count, write.cause(), from, clock.monotonicNanos());
        changes.putLast(new Subject(write.key(), write.hintFor()), entry);
        if (changes.size() > MAX_CHANGES) {
            changes.pollFirstEntry();
        }
    }

    /** Returns the keys whose copies or hints changed last, newest first. */
    List<Key> keys(int limit) {
        return changes.reversed().keySet().stream()
                .map(Subject::key)
                .distinct()
                .limit(limit)
                .toList();
    }

    /** Returns the last change of a copy or, with {@code hintFor}, of a hint; null if unknown. */
    @Nullable Change last(Key key, @Nullable NodeId hintFor) {
        Entry entry = changes.get(new Subject(key, hintFor));
        if (entry == null) {
            return null;
        }
        long ageMillis = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - entry.atNanos);
        return new Change(entry.number, entry.cause, entry.from, ageMillis);
    }

    long hintsReceived() {
        return hintsReceived;
    }
}
