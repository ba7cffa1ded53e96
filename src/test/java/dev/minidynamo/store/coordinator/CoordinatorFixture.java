package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.OperationWindow;
import dev.minidynamo.store.extensions.lists.ListCoordinator;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.ClockLead;
import dev.minidynamo.store.version.ExactVersionSource;
import dev.minidynamo.store.version.VersionSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A coordinator whose requests to the replicas of one key wait until the test answers them. The
 * nodes are named by their places in the key's preference list; the coordinator is the last one.
 */
public final class CoordinatorFixture implements Transport {

    public static final Key KEY = Key.utf8("k");
    private static final long NOW_MILLIS = 1_000_000;

    private record Sent(NodeId to, Request request, Consumer<Reply> onReply) {}

    private final List<NodeId> order = new ArrayList<>();
    private final List<Sent> waiting = new ArrayList<>();
    private final Set<NodeId> down = new TreeSet<>();
    private final List<Runnable> timers = new ArrayList<>();
    private long nanos;
    private final Ring ring;
    public final QuorumCoordinator coordinator;
    private final ListCoordinator lists;

    /** Whether the coordinator has yet to store a bound for its timestamps. */
    boolean diskHangs;

    /** What lists find in the coordinator's own store. */
    public final Map<Key, Cell> ownCopies = new HashMap<>();

    WriteOutcome written;
    public ReadOutcome read;
    public ListOutcome listed;
    public int listCost;

    /**
     * @param siblings the prefixes of keys that keep siblings
     */
    public CoordinatorFixture(int nodes, int n, int r, int w, String... siblings) {
        List<ClusterConfig.Member> members = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            members.add(new ClusterConfig.Member(new NodeId("n" + i), "127.0.0.1:" + i, "", null));
        }
        ClusterConfig config = new ClusterConfig("test", members, 8, n, r, w, List.of(siblings));
        ring = new Ring(config);
        order.addAll(order(ring));
        Clock clock = clock();
        NodeContext node =
                new NodeContext(
                        order.getLast(), ring, clock, scheduler(), this, failureDetector(clock));
        VersionSource versions = versionSource(new ExactVersionSource(order.getLast(), clock));
        coordinator =
                new QuorumCoordinator(
                        node, versions, new SplittableRandom(1), CoordinatorOptions.of(64 << 20));
        lists =
                new ListCoordinator(
                        node,
                        coordinator,
                        ownCopies::get,
                        versions,
                        new OperationWindow(scheduler(), 4 << 20));
    }

    private static List<NodeId> order(Ring ring) {
        PreferenceList list = ring.preferenceList(KEY);
        List<NodeId> order = new ArrayList<>(list.owners());
        order.addAll(list.fallbacks());
        return order;
    }

    /** The first owner of the key leaves the ring; the others move up by one place. */
    void firstOwnerLeaves() {
        ring.replaceWith(new Ring(ring.members().without(order.removeFirst())));
        assertThat(order(ring)).isEqualTo(order);
    }

    /** The same, but it is there until it has handed over what it holds; it is named last then. */
    void firstOwnerBeginsToLeave() {
        ring.replaceWith(new Ring(ring.members().leaving(order.getFirst())));
        order.add(order.removeFirst());
        assertThat(order(ring)).isEqualTo(order.subList(0, order.size() - 1));
    }

    /** From now on, all keys keep siblings. */
    void keysBeginToKeepSiblings() {
        ClusterConfig c = ring.members().config();
        ring.replaceWith(
                new Ring(
                        new ClusterConfig(
                                c.cluster(),
                                c.nodes(),
                                c.vnodes(),
                                c.n(),
                                c.r(),
                                c.w(),
                                List.of("k"))));
    }

    private VersionSource versionSource(ExactVersionSource free) {
        return new VersionSource() {
            @Override
            public Version next() {
                return diskHangs ? null : free.next();
            }

            @Override
            public ClockLead refusal() {
                return free.refusal();
            }

            @Override
            public void observe(Version seen) {
                free.observe(seen);
            }

            @Override
            public boolean isTooFarAhead(Version version) {
                return free.isTooFarAhead(version);
            }

            @Override
            public long nowMillis() {
                return free.nowMillis();
            }

            @Override
            public long versionMillis() {
                return free.versionMillis();
            }

            @Override
            public boolean knowsMajority() {
                return free.knowsMajority();
            }
        };
    }

    private Clock clock() {
        return new Clock() {
            @Override
            public long wallMillis() {
                return NOW_MILLIS + nanos / 1_000_000;
            }

            @Override
            public long monotonicNanos() {
                return nanos;
            }
        };
    }

    private Scheduler scheduler() {
        return new Scheduler() {
            @Override
            public void execute(Runnable task) {
                timers.add(task);
            }

            @Override
            public Timer after(long delayMillis, Runnable task) {
                timers.add(task);
                return () -> timers.remove(task);
            }

            @Override
            public Timer every(long periodMillis, Runnable task) {
                throw new UnsupportedOperationException();
            }
        };
    }

    private FailureDetector failureDetector(Clock clock) {
        return new FailureDetector(order.getLast(), order, clock, scheduler(), this) {
            @Override
            public Liveness liveness(NodeId node) {
                return down.contains(node) ? Liveness.DOWN : Liveness.UP;
            }
        };
    }

    @Override
    public void send(
            NodeId to,
            Request request,
            Priority priority,
            long timeoutMillis,
            Consumer<Reply> onReply) {
        waiting.add(new Sent(to, request, onReply));
    }

    // ---- what the client does

    /** Begins a write with the cluster's W. Its outcome appears in {@link #written}. */
    void put(QuorumMode mode) {
        put(ring.members().config().w(), mode);
    }

    void put(int w, QuorumMode mode) {
        ValueToWrite value = new ValueToWrite(new byte[1], Cell.DEFAULT_CONTENT_TYPE, 0);
        coordinator.put(KEY, value, OperationOptions.of(w, mode, 1_000), o -> written = o);
    }

    /** Begins a read with the cluster's R. Its outcome appears in {@link #read}. */
    void get(QuorumMode mode) {
        get(ring.members().config().r(), mode);
    }

    public void get(int r, QuorumMode mode) {
        coordinator.get(KEY, OperationOptions.of(r, mode, 1_000), o -> read = o);
    }

    public void list(int limit) {
        list(new Request.ListKeys(KeyRange.ALL, false, limit));
    }

    public void list(Request.ListKeys request) {
        OperationOptions options = OperationOptions.of(2, QuorumMode.SLOPPY, 1_000);
        lists.list(request, /* withValues= */ false, options, o -> listed = o);
    }

    public void listWithValues() {
        lists.listWithCost(
                new Request.ListKeys(KeyRange.ALL, false, 10),
                /* withValues= */ true,
                OperationOptions.of(2, QuorumMode.SLOPPY, 1_000),
                (outcome, cost) -> {
                    listed = outcome;
                    listCost = cost;
                });
    }

    // ---- what the nodes do

    /** Returns one of the key's N owners on the current ring. The first has the number 1. */
    ScriptedReplica owner(int number) {
        return new ScriptedReplica(this, ring.preferenceList(KEY).owners().get(number - 1));
    }

    /** Returns one of the nodes that follow the owners. The first has the number 1. */
    ScriptedReplica fallback(int number) {
        return new ScriptedReplica(this, ring.preferenceList(KEY).fallbacks().get(number - 1));
    }

    int placeOf(NodeId node) {
        return order.indexOf(node);
    }

    public NodeId id(int place) {
        return order.get(place);
    }

    public void down(int place) {
        down.add(order.get(place));
    }

    /** Lets so much time pass that a node which was asked counts as silent. */
    public void silence() {
        nanos += 400_000_000;
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    /** Answers the read that a node was sent. */
    void tells(int place, Reply reply) {
        answer(place, reply, request -> request instanceof Request.Read);
    }

    /** Answers the write that a node was sent; what it was. */
    Request.Write stores(int place, Reply reply) {
        return (Request.Write) answer(place, reply, request -> request instanceof Request.Write);
    }

    /** Answers the oldest write that still waits, if there is one. */
    void storesAny(Reply reply) {
        waiting.stream()
                .filter(sent -> sent.request instanceof Request.Write)
                .findFirst()
                .ifPresent(sent -> {
                    waiting.remove(sent);
                    sent.onReply.accept(reply);
                });
    }

    void remainingWritesTimeOut() {
        while (!versionsSent().isEmpty()) {
            storesAny(FAILED);
        }
    }

    /** The versions of all writes that wait for an answer. */
    Set<Version> versionsSent() {
        Set<Version> versions = new TreeSet<>();
        for (Sent sent : waiting) {
            if (sent.request instanceof Request.Write write) {
                versions.add(write.cell().version());
            }
        }
        return versions;
    }

    /** How many hints wait for an answer. */
    long hintsSent() {
        return waiting.stream()
                .filter(sent ->
                        sent.request instanceof Request.Write write && write.hintFor() != null)
                .count();
    }

    /** Answers the question for a page of keys. */
    public void lists(int place, Reply reply) {
        lists(place, 0, reply);
    }

    /** Lists the keys of a node that still has to copy so many partitions. */
    public void lists(int place, int pending, Reply reply) {
        answer(
                place,
                reply instanceof Reply.Page page
                        ? new Reply.Listed(page, pending > 0, true)
                        : reply,
                request -> request instanceof Request.ListKeys);
    }

    /** Answers the read of a key that a node was sent. */
    public void reads(int place, String key, Reply reply) {
        answer(
                place,
                reply,
                asked -> asked instanceof Request.Read read && read.key().equals(Key.utf8(key)));
    }

    /** Answers the last such request that a node was sent. */
    private Request answer(int place, Reply reply, Predicate<Request> which) {
        for (Sent sent : waiting.reversed()) {
            if (sent.to.equals(order.get(place)) && which.test(sent.request)) {
                waiting.remove(sent);
                sent.onReply.accept(reply);
                return sent.request;
            }
        }
        throw new AssertionError(order.get(place) + " was not asked that; waiting: " + waiting);
    }

    void assertClientStillWaits() {
        assertThat(written).isNull();
        assertThat(read).isNull();
    }

    void nobodyWasSentAWrite() {
        assertThat(waiting).noneMatch(sent -> sent.request instanceof Request.Write);
    }

    /** Bytes that the coordinator says to have in memory for requests. */
    long heldBytes() {
        return coordinator.status().inFlightBytes();
    }

    static Reply.Found found(long atMillis) {
        return found(atMillis, 1);
    }

    static Reply.Found found(long atMillis, int bytes) {
        return new Reply.Found(
                new Cell.Live(
                        version(atMillis), new byte[bytes], Cell.DEFAULT_CONTENT_TYPE, Cell.NEVER));
    }

    public static Version version(long atMillis) {
        return new Version(Version.timestampOf(atMillis), new NodeId("n1"), 7);
    }

    public static final Reply FAILED = new Reply.Failed(Reply.Failure.TIMEOUT, "");
    public static final Reply NOT_SYNCHRONISED =
            new Reply.Refused(Reply.Reason.NOT_SYNCHRONISED, "it lost its disk");
}
