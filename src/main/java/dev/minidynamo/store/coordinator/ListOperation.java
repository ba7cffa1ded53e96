package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.PageEntry;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Lists one page of keys. Every node that is up returns the next keys for which it holds a value.
 * For each partition, at least R owners must answer.
 *
 * <p>A node may return only a part of its keys. Its later keys are then unknown, so the page ends
 * at the smallest key at which a node stopped. Example: n1 returns the keys from a to f and has
 * more, and n2 returns the keys from a to k. The page ends at f.
 *
 * <p>If one owner returns a key and another owner does not, the coordinator asks the other owner
 * about this key. That owner may hold a delete that the first one has missed. This is not done for
 * keys that keep siblings.
 */
final class ListOperation {

    private final OperationOptions options;
    private final Ring ring;
    private final Transport transport;
    private final FailureDetector failureDetector;
    private final VersionSource versionSource;
    private final Clock clock;
    private final Consumer<ListOutcome> done;

    private final long deadlineNanos;
    private Request.Scan request;

    private final Map<NodeId, Set<Key>> listedBy = new TreeMap<>();

    ListOperation(
            Request.Scan request,
            OperationOptions options,
            Ring ring,
            Transport transport,
            FailureDetector failureDetector,
            VersionSource versionSource,
            Clock clock,
            Consumer<ListOutcome> done) {
        this.options = options;
        this.ring = ring;
        this.transport = transport;
        this.failureDetector = failureDetector;
        this.versionSource = versionSource;
        this.clock = clock;
        this.done = done;
        this.request = request;
        this.deadlineNanos =
                clock.monotonicNanos() + options.timeoutMillis() * Clock.NANOS_PER_MILLI;
    }

    void start() {
        List<NodeId> up = ring.nodes().stream().filter(failureDetector::isUp).toList();
        listedBy.clear();
        askAll(up, request, this::onPages);
    }

    private void askAll(
            List<NodeId> nodes, Request question, Consumer<Map<NodeId, Reply>> onReplies) {
        transport.sendAll(
                nodes, _ -> question, Transport.Priority.CLIENT, remainingMillis(), onReplies);
    }

    private long remainingMillis() {
        return (deadlineNanos - clock.monotonicNanos()) / Clock.NANOS_PER_MILLI;
    }

    private void onPages(Map<NodeId, Reply> replies) {
        List<Reply.Page> pages = new ArrayList<>();
        replies.forEach((node, reply) -> {
            if (reply instanceof Reply.Page page) {
                pages.add(page);
                listedBy.put(
                        node,
                        page.entries().stream().map(PageEntry::key).collect(Collectors.toSet()));
            }
        });
        int answered = (int) fewestOwners();
        if (answered < options.quorum()) {
            done.accept(new ListOutcome.Unavailable(answered, options.quorum()));
        } else {
            confirm(merge(pages));
        }
    }

    /** Returns the number of owners that answered, for the partition with the fewest answers. */
    private long fewestOwners() {
        return ring.preferenceLists().stream()
                .mapToLong(list -> list.owners().stream().filter(listedBy::containsKey).count())
                .min()
                .orElse(0);
    }

    private ListOutcome.Page merge(List<Reply.Page> pages) {
        TreeMap<Key, PageEntry> newest = new TreeMap<>();
        Key end = null;
        for (Reply.Page page : pages) {
            page.entries().forEach(entry -> newest.merge(entry.key(), entry, this::newer));
            if (page.more()) {
                Key last = page.entries().getLast().key();
                end = end == null || last.compareTo(end) < 0 ? last : end;
            }
        }
        SortedMap<Key, PageEntry> complete = end == null ? newest : newest.headMap(end, true);
        List<PageEntry> alive =
                complete.values().stream().filter(this::isAlive).limit(request.limit()).toList();
        boolean isCut =
                alive.size() == request.limit()
                        && !alive.getLast().key().equals(complete.lastKey());
        return new ListOutcome.Page(alive, isCut ? alive.getLast().key() : end);
    }

    private boolean isAlive(PageEntry entry) {
        return entry.deadSinceMillis() > versionSource.nowMillis();
    }

    /**
     * Returns the entry that decides whether a key is listed. For a key that keeps siblings, this
     * is the entry that expires later: the replica with the higher version may lack a value that
     * the other replica holds.
     */
    private PageEntry newer(PageEntry a, PageEntry b) {
        if (a.deadSinceMillis() != b.deadSinceMillis() && ring.keepsSiblings(a.key())) {
            return a.deadSinceMillis() > b.deadSinceMillis() ? a : b;
        }
        return b.version().isNewerThan(a.version()) ? b : a;
    }

    /**
     * For each key, asks the owners that did not return it whether they hold a delete. Removes
     * deleted keys from the page.
     */
    private void confirm(ListOutcome.Page page) {
        List<PageEntry> alive = new ArrayList<>(page.entries());
        Scheduler.forEach(
                page.entries(),
                (entry, end) -> confirm(entry, alive, end),
                () -> answer(alive, page.next()));
    }

    private void confirm(PageEntry entry, List<PageEntry> alive, Runnable end) {
        Consumer<Map<NodeId, Reply>> onReplies =
                replies -> {
                    if (replies.values().stream().anyMatch(reply -> hides(reply, entry))) {
                        alive.remove(entry);
                    }
                    end.run();
                };
        Request inspect = new Request.Inspect(entry.key());
        askAll(ownersThatOmitted(entry.key()), inspect, onReplies);
    }

    private List<NodeId> ownersThatOmitted(Key key) {
        if (ring.keepsSiblings(key)) {
            return List.of();
        }
        return ring.preferenceList(key).owners().stream()
                .filter(owner -> listedBy.containsKey(owner) && !listedBy.get(owner).contains(key))
                .toList();
    }

    private boolean hides(Reply reply, PageEntry entry) {
        return reply instanceof Reply.Inspected inspected
                && inspected.own() != null
                && !isAlive(inspected.own())
                && !newer(entry, inspected.own()).equals(entry);
    }

    /** Answers the client, or skips an empty page if more keys follow and there is time. */
    private void answer(List<PageEntry> alive, @Nullable Key next) {
        if (alive.isEmpty() && next != null && remainingMillis() > 0) {
            request = new Request.Scan(request.prefix(), next, request.limit());
            start();
        } else {
            done.accept(new ListOutcome.Page(alive, next));
        }
    }
}
