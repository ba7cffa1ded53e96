package dev.minidynamo.store.coordinator.waiting;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.ring.Ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Holds reads and lists until their answer changes (P17).
 *
 * <p>A waiting read is an ordinary read that is repeated, so it needs no message or state of its
 * own. A timer makes it correct: it finds every change that lasts. A <i>signal</i>, which is a
 * change of this node's own copy, only makes it quick. Example: a client waits at n3, which misses
 * a write. No signal comes, and the next repetition finds the write on n1.
 *
 * <p>The reads for a client that has just come, or whose time is over, start at once. All other
 * reads share a budget for each tick, and wait in the order in which they became due.
 */
public final class WaitingReads {

    /** The time between two reads at a node that gets signals for all that is asked. */
    public static final long OWNER_PERIOD_MILLIS = 5_000;

    /** The time between two reads at any other node. */
    public static final long OTHER_PERIOD_MILLIS = 200;

    /** The reads that become due within a tick share their messages to each peer. */
    public static final long TICK_MILLIS = 100;

    /** The reads of a tick, in the unit of {@link ReadState#cost}; a few percent of a core. */
    private static final int MAX_BUDGET = 40;

    /** The budget of a tick beside any load, so that no client waits forever. */
    private static final int MIN_BUDGET = 10;

    /** So many single requests of other clients take one read from the next budget. */
    private static final int REQUESTS_PER_READ = 4;

    /** Bounds the memory for pages, and the time for which they occupy the event loop. */
    private static final int MAX_RUNNING_LISTS = 8;

    private final NodeId self;
    private final Ring ring;
    private final Scheduler scheduler;
    private final Clock clock;
    private final LongSupplier clusterMillis;

    private final Map<WaitSubject, WaitGroup<?>> groups = new LinkedHashMap<>();
    private final Map<Key, List<WaitGroup<?>>> groupsOfKeys = new HashMap<>();
    private final Map<WaitGroup<?>, KeyRange> groupsOfRanges = new LinkedHashMap<>();

    /** The groups that need a read, by the reason. A read serves all reasons. */
    private final Set<WaitGroup<?>> asked = new LinkedHashSet<>();

    private final Set<WaitGroup<?>> signalled = new LinkedHashSet<>();
    private final Set<WaitGroup<?>> due = new LinkedHashSet<>();

    /** Negative after reads that were dearer than what was left. */
    private int budget = MAX_BUDGET;

    private int otherRequests;
    private int runningLists;
    private boolean ticking;
    private boolean startScheduled;
    private boolean ending;

    public WaitingReads(
            NodeId self, Ring ring, Scheduler scheduler, Clock clock, LongSupplier clusterMillis) {
        this.self = self;
        this.ring = ring;
        this.scheduler = scheduler;
        this.clock = clock;
        this.clusterMillis = clusterMillis;
    }

    /** Adds a client; {@code reader} carries out one ordinary read or list of the subject. */
    @SuppressWarnings("unchecked") // The kind of a subject determines the type of its outcome.
    public <T> void add(
            WaitSubject subject,
            BiConsumer<OperationOptions, Consumer<T>> reader,
            Function<T, ReadState> stateOf,
            WaitingClient<T> client) {
        WaitGroup<T> group = (WaitGroup<T>) groups.get(subject);
        if (group == null) {
            group = new WaitGroup<>(subject, reader, stateOf);
            register(group);
        }
        group.add(client, clock.monotonicMillis());
        asked.add(group);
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
        dequeue(group);
    }

    private void dequeue(WaitGroup<?> group) {
        asked.remove(group);
        signalled.remove(group);
        due.remove(group);
    }

    /** Returns the number of clients that wait. */
    public int clients() {
        return groups.values().stream().mapToInt(WaitGroup::size).sum();
    }

    /** Answers all clients after one more read, and later ones after their first. */
    public void endAll() {
        ending = true;
        asked.addAll(groups.values());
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
        if (signalled.add(group)) {
            startSoon();
        }
    }

    /** Counts a request of a client that does not wait, to which repeated reads give way. */
    public void onOtherRequest() {
        otherRequests += ticking ? 1 : 0;
    }

    private void tick() {
        long now = clock.monotonicMillis();
        int share = Math.max(MIN_BUDGET, MAX_BUDGET - otherRequests / REQUESTS_PER_READ);
        budget = Math.min(budget, 0) + share;
        otherRequests = 0;
        for (WaitGroup<?> group : groups.values()) {
            group.signalWasInVain = false;
            if (!group.isReading() && group.hasClientToAnswer(now)) {
                asked.add(group);
            } else if (!group.isReading() && group.dueMillis <= now) {
                due.add(group);
            }
        }
        // The timer comes first, because correctness rests on it. It leaves a quarter to signals.
        startWithin(due, share / 4);
        start();
        ticking = !groups.isEmpty();
        if (ticking) {
            scheduler.after(TICK_MILLIS, this::tick);
        } else {
            budget = MAX_BUDGET;
        }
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
        for (WaitGroup<?> group : List.copyOf(asked)) {
            if (mayStart(group)) {
                read(group, /* repeated= */ false);
            }
        }
        startWithin(signalled, 0);
    }

    /** Starts the first reads of a queue, until only {@code reserved} is left of the budget. */
    private void startWithin(Set<WaitGroup<?>> queue, int reserved) {
        if (budget <= reserved) {
            return;
        }
        for (WaitGroup<?> group : List.copyOf(queue)) {
            if (budget > reserved && mayStart(group) && !group.signalWasInVain) {
                budget--;
                read(group, /* repeated= */ true);
            }
        }
    }

    private boolean mayStart(WaitGroup<?> group) {
        return !group.isReading()
                && (!groupsOfRanges.containsKey(group) || runningLists < MAX_RUNNING_LISTS);
    }

    private void read(WaitGroup<?> group, boolean repeated) {
        boolean afterSignal = repeated && signalled.contains(group);
        int lists = groupsOfRanges.containsKey(group) ? 1 : 0;
        dequeue(group);
        runningLists += lists;
        group.read(
                scheduler,
                endMillis -> ending || endMillis <= clock.monotonicMillis(),
                (state, answered) -> {
                    runningLists -= lists;
                    budget -= repeated ? state.cost() - 1 : 0;
                    group.signalWasInVain = afterSignal && answered == 0;
                    group.dueMillis =
                            clock.monotonicMillis() + millisToNextRead(group.subject, state);
                    if (group.size() == 0) {
                        remove(group);
                    }
                    if (!asked.isEmpty() || !signalled.isEmpty()) {
                        startSoon();
                    }
                });
    }

    private long millisToNextRead(WaitSubject subject, ReadState state) {
        long period = subject.isOwnedBy(self, ring) ? OWNER_PERIOD_MILLIS : OTHER_PERIOD_MILLIS;
        return Math.min(period, state.expiresAtMillis() - clusterMillis.getAsLong());
    }
}
