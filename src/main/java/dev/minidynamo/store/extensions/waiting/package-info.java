/**
 * Long polling: reads and lists that wait for a change. The entry point is {@code WaitingReads}.
 * Clients that wait for the same thing share a {@code WaitGroup}, and the {@code ReadBudget} limits
 * how often the groups read.
 */
@NullMarked
package dev.minidynamo.store.extensions.waiting;

import org.jspecify.annotations.NullMarked;
