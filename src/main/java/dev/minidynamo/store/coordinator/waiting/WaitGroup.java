package dev.minidynamo.store.coordinator.waiting;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.ports.Scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;

/** The clients that wait for one subject. At most one read runs for them, and none is kept. */
final class WaitGroup<T> {

    final WaitSubject subject;
    private final BiConsumer<OperationOptions, Consumer<T>> reader;
    private final Function<T, ReadState> stateOf;

    /** The clients that have come since the last read began. They may know something newer. */
    private final List<Member<T>> arrived = new ArrayList<>();

    /** The clients for which a read has begun. */
    private final List<Member<T>> present = new ArrayList<>();

    private boolean reading;

    /** The monotonic time at which the read is repeated without a signal. */
    long dueMillis;

    /** Whether a read after a signal has found no change. The next one then waits for a tick. */
    boolean signalWasInVain;

    private record Member<T>(WaitingClient<T> client, long endMillis) {}

    WaitGroup(
            WaitSubject subject,
            BiConsumer<OperationOptions, Consumer<T>> reader,
            Function<T, ReadState> stateOf) {
        this.subject = subject;
        this.reader = reader;
        this.stateOf = stateOf;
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

    /** Whether the time of a client is over. */
    boolean hasClientToAnswer(long nowMillis) {
        return present.stream().anyMatch(member -> member.endMillis <= nowMillis);
    }

    /**
     * Is told what a read has found, after the clients for which this was news have their answers.
     */
    interface ReadListener {
        void onRead(ReadState state, int answered);
    }

    /**
     * @param isOver tests whether a wait that ends at a time is over
     */
    void read(Scheduler scheduler, LongPredicate isOver, ReadListener listener) {
        OperationOptions options = subject.options().withRepeated(arrived.isEmpty());
        present.addAll(arrived);
        arrived.clear();
        reading = true;
        reader.accept(
                options,
                outcome -> {
                    ReadState state = stateOf.apply(outcome);
                    List<Member<T>> before = List.copyOf(present);
                    present.clear();
                    for (Member<T> member : before) {
                        if (state.failed()
                                || isOver.test(member.endMillis)
                                || !member.client.has().test(state.tag())) {
                            scheduler.attempt(() -> member.client.done().accept(outcome));
                        } else {
                            present.add(member);
                        }
                    }
                    reading = false;
                    listener.onRead(state, before.size() - present.size());
                });
    }
}
