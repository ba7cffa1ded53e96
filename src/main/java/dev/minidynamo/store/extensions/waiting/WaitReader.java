package dev.minidynamo.store.extensions.waiting;

import dev.minidynamo.store.coordinator.operation.OperationOptions;

import java.util.function.BiConsumer;

/** Carries out one ordinary read or list for the clients that wait. */
public interface WaitReader<T> {

    /** Calls {@code done} once, with the outcome and its state. */
    void read(OperationOptions options, BiConsumer<T, ReadState> done);
}
