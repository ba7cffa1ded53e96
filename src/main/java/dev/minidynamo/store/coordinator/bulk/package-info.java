/**
 * Operations on many keys: {@code BatchOperation} and {@code ListOperation}. The {@code
 * OperationWindow} limits how many of their reads and writes run at once.
 */
@NullMarked
package dev.minidynamo.store.coordinator.bulk;

import org.jspecify.annotations.NullMarked;
