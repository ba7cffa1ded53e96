package dev.minidynamo.store.extensions.batches;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Key;

/** One request of a batch. */
public sealed interface BatchLine {

    Key key();

    OperationOptions options();

    record Store(Key key, ValueToWrite value, OperationOptions options) implements BatchLine {}

    record Delete(Key key, OperationOptions options) implements BatchLine {}

    record Read(Key key, OperationOptions options) implements BatchLine {}
}
