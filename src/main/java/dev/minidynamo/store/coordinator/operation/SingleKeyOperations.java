package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.Key;

import java.util.function.Consumer;

/** The operations of which batches and lists consist. Each calls {@code done} once. */
public interface SingleKeyOperations {

    void put(Key key, ValueToWrite value, OperationOptions options, Consumer<WriteOutcome> done);

    void delete(Key key, OperationOptions options, Consumer<WriteOutcome> done);

    void get(Key key, OperationOptions options, Consumer<ReadOutcome> done);

    /** Returns the time from which clients count their deadlines. */
    long versionMillis();
}
