package dev.minidynamo.store.extensions.waiting;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions.Purpose;
import dev.minidynamo.store.ports.Scheduler;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongPredicate;

/** The clients that wait for one subject. At most one read runs for them, and no value is kept. */
final class WaitGroup<T> {

    final WaitSubject subject;
    private final WaitReader<T> reader;

    /** The clients that have come since the last read began. They may know something newer. */
    private final List<Member<T>> arrived = new ArrayList<>();

    /** The clients for which a read has begun. */
    private final Queue<Member<T>> present = new ArrayDeque<>();

    /** What the last read that counted has found; null before the first one has ended. */
    private @Nullable ReadState last;

    private boolean reading;

    /** Whether the latest read has not counted, because its page may have ended early. */
    private boolean doubtful;

    /** The monotonic time at which the read is repeated without a signal. */
    long dueMillis;

    /** Whether a signal has come since the latest read began. */
    boolean signalled;

    /** Whether a read after a signal has found no change. The next one then waits for a tick. */
    boolean signalWasInVain;

    private record Member<T>(WaitingClient<T> client, long endMillis) {}

    WaitGroup(WaitSubject subject, WaitReader<T> reader) {
        this.subject = subject;
        this.reader = reader;
    }

    void add(WaitingClient<T> client, long nowMillis) {
        arrived.add(new Member<>(client, nowMillis + client.waitMillis()));
    }

    int size() {
        return arrived.size() + present.size();
    }

    boolean isReading() {
        return reading;
    }

    boolean isDoubtful() {
        return doubtful;
    }

    boolean hasNewClient() {
        return !arrived.isEmpty();
    }

    /** Whether the time of a client is over. */
    boolean hasClientToAnswer(long nowMillis) {
        return present.stream().anyMatch(member -> member.endMillis <= nowMillis);
    }

    /** Returns the expected cost of the next read, which is the cost of the last one. */
    int cost() {
        return last == null ? 1 : last.cost();
    }

    /** Returns the expected size of the values of the next read. */
    long valueBytes() {
        return last == null ? 0 : last.valueBytes();
    }

    /**
     * Is told what a read has found, after the clients for which this was news have their answers.
     */
    interface ReadListener {
        void onRead(ReadState state, int answered);
    }

    /**
     * Reads the subject, and answers the clients for which the outcome is news.
     *
     * <p>A page ends early if its reads take too long, for example during a pause of the node. That
     * is no change of the list. So a page that has become shorter counts only if the next read
     * confirms it.
     *
     * @param isOver tests whether a wait that ends at a time is over
     */
    void read(Scheduler scheduler, LongPredicate isOver, ReadListener listener) {
        OperationOptions options =
                subject.options()
                        .withPurpose(arrived.isEmpty() ? Purpose.INTERNAL : Purpose.CLIENT);
        present.addAll(arrived);
        arrived.clear();
        reading = true;
        reader.read(
                options,
                (outcome, state) -> {
                    int before = present.size();
                    doubtful = !doubtful && last != null && state.mayBeBeginningOf(last);
                    if (!doubtful) {
                        last = state;
                        answer(outcome, state, scheduler, isOver);
                    }
                    reading = false;
                    listener.onRead(state, before - present.size());
                });
    }

    /** A client may keep its answer reachable, so each one is dropped before the next is served. */
    private void answer(T outcome, ReadState state, Scheduler scheduler, LongPredicate isOver) {
        for (int left = present.size(); left > 0; left--) {
            Member<T> member = present.remove();
            if (state.failed()
                    || isOver.test(member.endMillis)
                    || !member.client.has().test(state.tag(), outcome)) {
                scheduler.attempt(() -> member.client.done().accept(outcome));
            } else {
                present.add(member);
            }
        }
    }
}
