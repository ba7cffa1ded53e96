package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.SimBulkClient;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * P15: what the pages of lists contain.
 *
 * <p>When a page is requested, each key has a <i>floor</i>: the highest version that every read
 * with the same r and mode has to find. A listed key must have this version or a newer one. A key
 * may be left out only if it has no floor, or if a delete or an expiry may have hidden the floor.
 *
 * <p>If N-r+1 owners hold a version, any r owners include one of them. So with R+W&gt;N, the floor
 * is at least each write that W owners have acknowledged, also a sloppy one.
 *
 * <p>P16: for a complete list, the floor follows from the acknowledgements that clients have
 * received. A write counts if more nodes have acknowledged it than the page reports as not heard
 * from, wherever the write is stored now.
 */
public final class ListChecker {

    /**
     * The maximum duration of a page, in timeouts. A page may be restarted during the first
     * timeout, and then has six steps of one timeout each.
     */
    private static final int MAX_STEPS = 7;

    /**
     * The maximum duration of a page of a complete list, in timeouts. Such a page also needs two
     * more rounds of up to four messages each, and the three passes of a read.
     */
    private static final int MAX_COMPLETE_STEPS = MAX_STEPS + 11;

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final List<Page> open = new ArrayList<>();

    private int requested;
    private int answered;

    /**
     * @param number tells apart the equal requests of two clients
     * @param ring the number of the coordinator's ring when the page was requested
     * @param floors the floors that also hold after a change of the ring
     * @param metByQuorums for each key, the highest version that any r owners meet on this ring
     * @param acknowledged for each number of unheard members, the floors of a complete list
     * @param readFromFallbacks the keys for which a fallback may have answered the coordinator
     */
    private record Page(
            int number,
            ClientSteps.Listing listing,
            Key after,
            long sinceNanos,
            int ring,
            Map<Key, Version> floors,
            Map<Key, Version> metByQuorums,
            List<Map<Key, Version>> acknowledged,
            Set<Key> readFromFallbacks) {

        boolean precedes(Key one, Key other) {
            return listing.reverse() ? one.compareTo(other) > 0 : one.compareTo(other) < 0;
        }

        @Override
        public String toString() {
            return listing + " after " + after;
        }
    }

    ListChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
    }

    /** Returns the number of pages that were answered with keys. */
    public int answered() {
        return answered;
    }

    public void list(ClientSteps.Listing listing) {
        new SimBulkClient(cluster)
                .list(listing, (after, options) -> beginPage(listing, after, options));
    }

    /** Records the request for a page, and returns the receiver of its outcome. */
    public Consumer<ListOutcome> beginPage(
            ClientSteps.Listing listing, Key after, OperationOptions options) {
        SimNode node = cluster.nodes.get(listing.node());
        Page page =
                new Page(
                        ++requested,
                        listing,
                        after,
                        cluster.loop.nowNanos(),
                        node.ring(),
                        floors(node, options),
                        metByQuorums(node, options.quorum()),
                        listing.complete() ? acknowledged() : List.of(),
                        new TreeSet<>());
        cluster.trace.add(22, listing.node(), () -> "client: " + page);
        open.add(page);
        return outcome -> ended(page, outcome);
    }

    /**
     * Records the keys for which a fallback may answer a list's read. A coordinator that does not
     * own the key can itself be the fallback, without any message.
     */
    void asked(SimNode from, SimNode to, Request request) {
        if (!open.isEmpty()
                && request instanceof Request.Read read
                && !cluster.owners(from.ring(), read.key()).containsAll(List.of(from, to))) {
            open.stream()
                    .filter(page -> page.listing.node() == from.index)
                    .forEach(page -> page.readFromFallbacks.add(read.key()));
        }
    }

    /** Returns how many bytes the lists of a node may hold. */
    long bytesUnderWay(SimNode node) {
        long ofAPage =
                cluster.keys.size()
                        * (cluster.nodes.size() * 3 * 110L + 2 * ResourceBoundsChecker.VALUE_BYTES);
        return ofAPage * open.stream().filter(page -> page.listing.node() == node.index).count();
    }

    private Map<Key, Version> floors(SimNode node, OperationOptions options) {
        ClusterConfig config = node.node().ring().members().config();
        boolean meetsStrictWrites = options.quorum() + config.w() > config.n();
        Map<Key, Version> floors = new TreeMap<>();
        for (Key key : cluster.keys) {
            floors.put(
                    key,
                    ClientHistoryChecker.higher(
                            ClientHistoryChecker.higher(
                                    monitor.heldByAll().held(node.ring(), key),
                                    node.node().ring().members().changes() > 0
                                            ? monitor.heldByAll().heldBeforeFirstChange(key)
                                            : null),
                            meetsStrictWrites ? monitor.history().strictlyStored(key) : null));
        }
        return floors;
    }

    private Map<Key, Version> metByQuorums(SimNode node, int r) {
        Map<Key, Version> met = new TreeMap<>();
        for (Key key : cluster.keys) {
            List<Version> oldestFirst =
                    cluster.owners(node.ring(), key).stream()
                            .map(owner -> monitor.syncedBy(owner, key))
                            .sorted(Comparator.nullsFirst(Comparator.naturalOrder()))
                            .toList();
            met.put(key, oldestFirst.get(r - 1));
        }
        return met;
    }

    private List<Map<Key, Version>> acknowledged() {
        List<Map<Key, Version>> byUnheard = new ArrayList<>();
        for (int unheard = 0; unheard < cluster.spec.n(); unheard++) {
            Map<Key, Version> floors = new TreeMap<>();
            for (Key key : cluster.keys) {
                floors.put(key, monitor.lostWrites().acknowledgedWithout(unheard, key));
            }
            byUnheard.add(floors);
        }
        return byUnheard;
    }

    /**
     * P16: checks that a page of a complete list contains the acknowledged writes. After a change
     * of the ring, it is checked only if all members were heard, because a write can then be on
     * fewer nodes than have acknowledged it.
     */
    private void checkComplete(Page page, ListOutcome.Page keys) {
        int unheard = keys.unheard().size();
        if (unheard < page.acknowledged.size()
                && (unheard == 0 || cluster.rings() == 1)
                && !monitor.anyDestroyed()
                && !monitor.mayLackDataUnnoticed()) {
            page.acknowledged
                    .get(unheard)
                    .forEach((key, floor) -> {
                        if (floor != null && !isFromANodeThatHasYetToJoin(page, floor)) {
                            checkFloor("P16", page, keys, key, floor);
                        }
                    });
        }
    }

    /**
     * Whether a write was coordinated by a node that has not joined yet. This is an exception of
     * P16, because the members cannot know which writes new nodes have accepted among themselves.
     */
    private boolean isFromANodeThatHasYetToJoin(Page page, Version write) {
        SimNode writer = cluster.nodes.get(SimClusterSpec.index(write.writer()));
        return !cluster.ring(page.ring).contains(writer.id)
                && writer.isNamed()
                && cluster.ring(writer.ring()).members().membersFromFile();
    }

    private void ended(Page page, ListOutcome outcome) {
        InvariantViolation.check(open.remove(page), "I11", () -> "answered twice: " + page);
        checkTime(page, "answered late: ");
        cluster.trace.add(23, page.listing.node(), () -> "client: " + page + ": " + outcome);
        if (outcome instanceof ListOutcome.Page keys) {
            answered++;
            checkForm(page, keys);
            checkComplete(page, keys);
            page.floors.forEach((key, floor) -> checkKey(page, keys, key, floor));
            if (cluster.nodes.get(page.listing.node()).ring() == page.ring
                    && !monitor.anyDestroyed()) {
                page.metByQuorums.forEach((key, floor) -> checkKey(page, keys, key, floor));
            }
        }
    }

    private void checkForm(Page page, ListOutcome.Page keys) {
        Key previous = page.after;
        for (Reply.PageEntry entry : keys.entries()) {
            Key key = entry.key();
            InvariantViolation.check(
                    !key.isHidden(), "P18", () -> "the " + key + " is listed: " + page);
            check(
                    covers(page, keys, key) && (previous == null || page.precedes(previous, key)),
                    key + " is out of order",
                    page);
            check(
                    isCart(page, key)
                            || !monitor.follows(key)
                            || !monitor.versions().isDelete(key, entry.version()),
                    key + " is deleted",
                    page);
            previous = key;
        }
        check(keys.entries().size() <= page.listing.limit(), "too many keys", page);
        int values = page.listing.withValues() ? keys.entries().size() : 0;
        check(keys.values().size() == values, "not one list of values for each key", page);
        for (int i = 0; i < values; i++) {
            Reply.PageEntry entry = keys.entries().get(i);
            checkValues(page, entry, keys.values().get(i));
        }
    }

    /**
     * Checks that the listed values belong to their entry. The entry of a cart has the version of
     * the newest write that the cart has seen, which may be a delete, so its values can be older.
     */
    private void checkValues(Page page, Reply.PageEntry entry, List<Cell.Live> values) {
        boolean cart = isCart(page, entry.key());
        check(cart ? !values.isEmpty() : values.size() == 1, "a wrong number of values", page);
        for (Cell.Live value : values) {
            check(
                    cart
                            ? !value.version().isNewerThan(entry.version())
                            : value.version().equals(entry.version()),
                    "another key's value",
                    page);
            monitor.history().wasWritten(entry.key(), value);
        }
    }

    private boolean isCart(Page page, Key key) {
        return cluster.nodes.get(page.listing.node()).node().ring().keepsSiblings(key);
    }

    private static boolean covers(Page page, ListOutcome.Page keys, Key key) {
        String name = key.toString();
        return name.startsWith(page.listing.prefix())
                && name.compareTo(page.listing.start()) >= 0
                && (page.listing.end().isEmpty() || name.compareTo(page.listing.end()) < 0)
                && (page.after == null || page.precedes(page.after, key))
                && (keys.next() == null || !page.precedes(keys.next(), key));
    }

    private void checkKey(Page page, ListOutcome.Page keys, Key key, Version floor) {
        if (floor != null && !readsMayMissTheFloor(page, key)) {
            checkFloor("P15", page, keys, key, floor);
        }
    }

    private void checkFloor(
            String promise, Page page, ListOutcome.Page keys, Key key, Version floor) {
        if (floor == null || key.isHidden() || !covers(page, keys, key)) {
            return;
        }
        Reply.PageEntry listed =
                keys.entries().stream().filter(e -> e.key().equals(key)).findAny().orElse(null);
        if (listed == null) {
            InvariantViolation.check(
                    monitor.history().mayHaveEnded(key, floor),
                    promise,
                    () -> key + " is left out, though it has " + floor + ": " + page);
        } else {
            InvariantViolation.check(
                    !floor.isNewerThan(listed.version()),
                    promise,
                    () ->
                            key
                                    + " is listed with "
                                    + listed.version()
                                    + ", not with "
                                    + floor
                                    + ": "
                                    + page);
        }
    }

    /**
     * Whether reads have no floor: after the exceptions of P5 and, for a sloppy read, if a disk was
     * lost or a fallback may have answered.
     */
    private boolean readsMayMissTheFloor(Page page, Key key) {
        return monitor.mayLackDataUnnoticed()
                || (!page.listing.strict()
                        && (monitor.anyDestroyed() || page.readFromFallbacks.contains(key)));
    }

    private static void check(boolean holds, String problem, Page page) {
        InvariantViolation.check(holds, "P15", () -> problem + ": " + page);
    }

    /** I11 at the end: every page was answered, unless its coordinator was interrupted. */
    public void checkAllEnded() {
        open.forEach(page -> checkTime(page, "never answered: "));
    }

    private void checkTime(Page page, String problem) {
        long millis = (cluster.loop.nowNanos() - page.sinceNanos) / 1_000_000;
        SimNode node = cluster.nodes.get(page.listing.node());
        InvariantViolation.check(
                millis
                                <= (page.listing.complete() ? MAX_COMPLETE_STEPS : MAX_STEPS)
                                        * ClientHistoryChecker.MAX_MILLIS
                        || node.interruptedNanos() >= page.sinceNanos,
                "I11",
                () -> problem + page + " after " + millis + " ms");
    }
}
