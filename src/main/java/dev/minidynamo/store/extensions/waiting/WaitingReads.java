package dev.minidynamo.store.extensions.waiting;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListCoordinator;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.LargeReadLimit;
import dev.minidynamo.store.ring.Ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Holds reads and lists until their answer changes (P17).
 *
 * <p>A waiting read is an ordinary read that is repeated, so it needs no message or state of its
 * own. A timer makes it correct: it finds every change that lasts. A <i>signal</i>, which is a
 * change of this node's own copy, only makes it quick. Example: a client waits at n3, which misses
 * a write. No signal comes, and the next repetition finds the write on n1.
 *
 * <p>A read takes two steps. First it is <i>admitted</i>: at once for a client that has just come
 * or whose time is over, and otherwise when the {@link ReadBudget} allows it. Admitted reads then
 * start in their order, as far as there is memory for their pages and values.
 */
public final class WaitingReads {

    /** The time between two reads at a node that gets signals for all that is asked. */
    public static final long OWNER_PERIOD_MILLIS = 5_000;

    /** The time between two reads at any other node. */
    public static final long OTHER_PERIOD_MILLIS = 200;

    /** The reads that become due within a tick share their messages to each peer. */
    public static final long TICK_MILLIS = 100;

    /** Bounds the memory for pages, and the time for which they occupy the event loop. */
    private static final int MAX_RUNNING_LISTS = 8;

    private final NodeId self;
    private final Ring ring;
    private final Scheduler scheduler;
    private final Clock clock;
    private final QuorumCoordinator coordinator;
    private final ListCoordinator lists;
    private final LongSupplier clusterMillis;
    private final long maxRunningBytes;
    private final ReadBudget budget = new ReadBudget(this::onPaid);

    private final Map<WaitSubject, WaitGroup<?>> groups = new LinkedHashMap<>();
    private final Map<Key, List<WaitGroup<?>>> groupsOfKeys = new HashMap<>();
    private final Map<WaitGroup<?>, KeyRange> groupsOfRanges = new LinkedHashMap<>();

    /**
     * The groups whose read may start, in their order, with the reason for which the budget has
     * paid. One read serves all reasons.
     */
    private final Map<WaitGroup<?>, Optional<ReadBudget.Reason>> admitted = new LinkedHashMap<>();

    private int runningLists;

    /** The expected size of the large values of the running reads. */
    private long runningBytes;

    private boolean ticking;
    private boolean startScheduled;
    private boolean ending;

    /**
     * @param maxLargeReadBytes the {@link LargeReadLimit} of a replica, half of which is left to
     *     other clients
     */
    public WaitingReads(
            NodeContext nodeContext,
            QuorumCoordinator coordinator,
            ListCoordinator lists,
            LongSupplier clusterMillis,
            long maxLargeReadBytes) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.scheduler = nodeContext.scheduler();
        this.clock = nodeContext.clock();
        this.coordinator = coordinator;
        this.lists = lists;
        this.clusterMillis = clusterMillis;
        this.maxRunningBytes = maxLargeReadBytes / 2;
    }

    /** Reads a key until the client lacks the answer, or its time is over. */
    public void awaitKey(Key key, OperationOptions options, WaitingClient<ReadOutcome> client) {
        WaitReader<ReadOutcome> reader =
                (each, done) ->
                        coordinator.get(key, each, read -> done.accept(read, ReadState.of(read)));
        add(new WaitSubject.OfKey(key, options), reader, client);
    }

    /** Like {@link #awaitKey}, for one page of a list. */
    public void awaitList(
            Request.ListKeys page,
            boolean withValues,
            OperationOptions options,
            WaitingClient<ListOutcome> client) {
        WaitReader<ListOutcome> reader =
                (each, done) ->
                        lists.listWithCost(
                                page,
                                withValues,
                                each,
                                (list, cost) ->
                                        done.accept(list, ReadState.of(list).plusCost(cost)));
        add(new WaitSubject.OfRange(page, withValues, options), reader, client);
    }

    /** Adds a client. Equal subjects must have readers that do the same. */
    @SuppressWarnings("unchecked") // The kind of a subject determines the type of its outcome.
    public <T> void add(WaitSubject subject, WaitReader<T> reader, WaitingClient<T> client) {
        WaitGroup<T> group = (WaitGroup<T>) groups.get(subject);
        if (group == null) {
            group = new WaitGroup<>(subject, reader);
            register(group);
        }
        group.add(client, clock.monotonicMillis());
        admitForClient(group);
        startSoon();
        if (!ticking) {
            ticking = true;
            scheduler.after(TICK_MILLIS, this::tick);
        }
    }

    private void register(WaitGroup<?> group) {
        groups.put(group.subject, group);
        switch (group.subject) {
            case WaitSubject.OfKey one ->
                    groupsOfKeys.computeIfAbsent(one.key(), _ -> new ArrayList<>()).add(group);
            case WaitSubject.OfRange many -> groupsOfRanges.put(group, many.page().range());
        }
    }

    private void remove(WaitGroup<?> group) {
        groups.remove(group.subject);
        groupsOfRanges.remove(group);
        if (group.subject instanceof WaitSubject.OfKey one) {
            groupsOfKeys.computeIfPresent(
                    one.key(), (_, ofKey) -> ofKey.remove(group) && ofKey.isEmpty() ? null : ofKey);
        }
    }

    /** Returns the number of clients that wait. */
    public int clients() {
        return groups.values().stream().mapToInt(WaitGroup::size).sum();
    }

    /** Answers all clients after one more read, and later ones after their first. */
    public void endAll() {
        ending = true;
        groups.values().forEach(this::admitForClient);
        startSoon();
    }

    // ---- the reasons for a read

    /** Signals that this node's copy of a key has changed. Starts no read within this call. */
    public void onChange(Key key) {
        if (groups.isEmpty()) {
            return;
        }
        groupsOfKeys.getOrDefault(key, List.of()).forEach(this::signal);
        groupsOfRanges.forEach((group, range) -> {
            if (range.contains(key)) {
                signal(group);
            }
        });
    }

    private void signal(WaitGroup<?> group) {
        if (!group.signalled) {
            group.signalled = true;
            enqueueIfSignalled(group);
            startSoon();
        }
    }

    private void enqueueIfSignalled(WaitGroup<?> group) {
        if (group.signalled && !group.signalWasInVain && isIdle(group)) {
            budget.enqueue(group, ReadBudget.Reason.SIGNAL);
        }
    }

    /** Counts a request of a client that does not wait, to which repeated reads give way. */
    public void onOtherRequest() {
        if (ticking) {
            budget.onOtherRequest();
        }
    }

    private void tick() {
        long now = clock.monotonicMillis();
        for (WaitGroup<?> group : groups.values()) {
            group.signalWasInVain = false;
            if (group.hasClientToAnswer(now)) {
                admitForClient(group);
            } else if (group.dueMillis <= now && isIdle(group)) {
                budget.enqueue(group, ReadBudget.Reason.TIMER);
            }
            enqueueIfSignalled(group);
        }
        budget.tick();
        start();
        ticking = !groups.isEmpty();
        if (ticking) {
            scheduler.after(TICK_MILLIS, this::tick);
        } else {
            budget.reset();
        }
    }

    // ---- the admission

    private boolean isIdle(WaitGroup<?> group) {
        return !group.isReading() && !admitted.containsKey(group);
    }

    /** Admits a read outside the budget. A group that is reading is looked at when that ends. */
    private void admitForClient(WaitGroup<?> group) {
        if (isIdle(group)) {
            budget.dequeue(group);
            admitted.put(group, Optional.empty());
        }
    }

    private void onPaid(WaitGroup<?> group, ReadBudget.Reason reason) {
        admitted.put(group, Optional.of(reason));
    }

    // ---- the reads

    private void startSoon() {
        if (!startScheduled) {
            startScheduled = true;
            scheduler.execute(() -> {
                startScheduled = false;
                start();
            });
        }
    }

    private void start() {
        budget.spend();
        for (WaitGroup<?> group : List.copyOf(admitted.keySet())) {
            if (hasMemoryFor(group)) {
                read(group, Objects.requireNonNull(admitted.remove(group)));
            }
        }
    }

    private boolean hasMemoryFor(WaitGroup<?> group) {
        return (!groupsOfRanges.containsKey(group) || runningLists < MAX_RUNNING_LISTS)
                && (largeBytesOf(group) == 0 || runningBytes <= maxRunningBytes);
    }

    private static long largeBytesOf(WaitGroup<?> group) {
        return group.valueBytes() > LargeReadLimit.MAX_SMALL_BYTES ? group.valueBytes() : 0;
    }

    /**
     * @param paidAs the reason for which the budget has paid; empty for a client's own read
     */
    private void read(WaitGroup<?> group, Optional<ReadBudget.Reason> paidAs) {
        boolean afterSignal = paidAs.isPresent() && group.signalled;
        int expectedCost = group.cost();
        int pages = groupsOfRanges.containsKey(group) ? 1 : 0;
        long bytes = largeBytesOf(group);
        group.signalled = false;
        runningLists += pages;
        runningBytes += bytes;
        group.read(
                scheduler,
                endMillis -> ending || endMillis <= clock.monotonicMillis(),
                (state, answered) -> {
                    runningLists -= pages;
                    runningBytes -= bytes;
                    paidAs.ifPresent(reason -> {
                        budget.refund(reason, expectedCost);
                        budget.charge(reason, state.cost());
                    });
                    group.signalWasInVain = afterSignal && answered == 0;
                    group.dueMillis =
                            clock.monotonicMillis() + millisToNextRead(group.subject, state);
                    planNextRead(group, paidAs);
                    if (!admitted.isEmpty() || group.signalled) {
                        startSoon();
                    }
                });
    }

    private void planNextRead(WaitGroup<?> group, Optional<ReadBudget.Reason> paidAs) {
        if (group.size() == 0) {
            remove(group);
        } else if (group.isDoubtful()) {
            paidAs.ifPresent(reason -> budget.charge(reason, group.cost()));
            admitted.put(group, paidAs);
        } else if (group.hasNewClient()) {
            admitForClient(group);
        } else {
            enqueueIfSignalled(group);
        }
    }

    private long millisToNextRead(WaitSubject subject, ReadState state) {
        long period = subject.isOwnedBy(self, ring) ? OWNER_PERIOD_MILLIS : OTHER_PERIOD_MILLIS;
        return Math.min(period, state.expiresAtMillis() - clusterMillis.getAsLong());
    }
}
