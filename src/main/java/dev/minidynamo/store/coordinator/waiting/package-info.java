/** Reads that wait for a change. Begin with {@code WaitingReads}. */
@NullMarked
package dev.minidynamo.store.coordinator.waiting;

import org.jspecify.annotations.NullMarked;
