/**
 * What all operations of the coordinator share: their options and outcomes, the count of votes, and
 * the limit on their memory.
 */
@NullMarked
package dev.minidynamo.store.coordinator.operation;

import org.jspecify.annotations.NullMarked;
