package dev.minidynamo.store.extensions.waiting;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Decides when repeated reads may start, so that they take only a few percent of a core. All
 * amounts are in the unit of {@link ReadState#cost}.
 *
 * <p>Reads wait in four lanes, by their reason and their size. Each lane has its own credit, and a
 * fixed share of each tick's budget; what a lane does not need goes to the others. A read starts
 * while its lane has any credit, and can leave the lane in debt. So reads delay only those of their
 * own lane. Example: a list of a thousand carts is read after a signal. Its lane then pays for 25
 * ticks, while the timer still finds the expiry of a key in time.
 *
 * <p>A key costs 1. In a cluster of up to five nodes, a page costs 4, and 1 more for each 100 keys.
 * A key on the page costs 1 more if it needs a read of its own: a cart, a key of a strict list, or
 * a key whose copies differ. Each other value on the page costs a third, and each 64 KiB of values
 * cost 1 more. Half of the budget is reserved for the timers of small reads, which cost at most 10.
 * A quarter is reserved for the timers of larger reads.
 */
final class ReadBudget {

    /** Why a read is repeated. */
    enum Reason {
        TIMER,
        SIGNAL
    }

    /** The budget of a tick, and the most that a lane can save. */
    private static final int MAX_READS = 40;

    /** The budget of a tick beside any load, so that no client waits forever. */
    private static final int MIN_READS = 10;

    /** So many single requests of other clients take one read from the next budget. */
    private static final int REQUESTS_PER_READ = 4;

    /** A small read is paid for within one tick, even beside other requests. */
    private static final int MAX_SMALL_COST = MIN_READS;

    private final Lane smallByTimer = new Lane(Reason.TIMER, /* eighths= */ 4);
    private final Lane largeByTimer = new Lane(Reason.TIMER, /* eighths= */ 2);
    private final Lane smallBySignal = new Lane(Reason.SIGNAL, /* eighths= */ 1);
    private final Lane largeBySignal = new Lane(Reason.SIGNAL, /* eighths= */ 1);

    /** In the order in which they get what is left. Correctness rests on the timer. */
    private final List<Lane> lanes =
            List.of(smallByTimer, largeByTimer, smallBySignal, largeBySignal);

    private final BiConsumer<WaitGroup<?>, Reason> onPaid;
    private int otherRequests;

    /**
     * @param onPaid gets each group whose turn has come. Its lane has been charged with the cost of
     *     its last read.
     */
    ReadBudget(BiConsumer<WaitGroup<?>, Reason> onPaid) {
        this.onPaid = onPaid;
    }

    /** Lets a group wait for its turn; it keeps its place if it waits already. */
    void enqueue(WaitGroup<?> group, Reason reason) {
        laneOf(reason, group.cost()).queue.add(group);
    }

    void dequeue(WaitGroup<?> group) {
        lanes.forEach(lane -> lane.queue.remove(group));
    }

    void charge(Reason reason, int cost) {
        laneOf(reason, cost).credit -= cost;
    }

    void refund(Reason reason, int cost) {
        laneOf(reason, cost).credit += cost;
    }

    void onOtherRequest() {
        otherRequests++;
    }

    /** Shares out the budget of one tick, and spends it. */
    void tick() {
        int budget = Math.max(MIN_READS, MAX_READS - otherRequests / REQUESTS_PER_READ);
        otherRequests = 0;
        int left = budget;
        for (Lane lane : lanes) {
            int share = budget * lane.eighths / 8;
            left -= share - lane.refill(share);
        }
        for (Lane lane : lanes) {
            left = lane.refill(left);
        }
    }

    /** Spends what the lanes have saved, between two ticks. */
    void spend() {
        lanes.forEach(Lane::spend);
    }

    /** Forgets all debts, when no client waits any more. */
    void reset() {
        lanes.forEach(lane -> lane.credit = MAX_READS);
    }

    private Lane laneOf(Reason reason, int cost) {
        boolean small = cost <= MAX_SMALL_COST;
        return switch (reason) {
            case TIMER -> small ? smallByTimer : largeByTimer;
            case SIGNAL -> small ? smallBySignal : largeBySignal;
        };
    }

    private final class Lane {

        private final Reason reason;
        private final int eighths;
        private final Set<WaitGroup<?>> queue = new LinkedHashSet<>();
        private int credit = MAX_READS;

        Lane(Reason reason, int eighths) {
            this.reason = reason;
            this.eighths = eighths;
        }

        /** Adds credit, and returns the part that the lane can neither spend nor save. */
        int refill(int reads) {
            credit += reads;
            spend();
            int surplus = Math.max(0, credit - MAX_READS);
            credit -= surplus;
            return surplus;
        }

        void spend() {
            while (credit > 0 && !queue.isEmpty()) {
                WaitGroup<?> first = queue.iterator().next();
                dequeue(first);
                credit -= first.cost();
                onPaid.accept(first, reason);
            }
        }
    }
}
