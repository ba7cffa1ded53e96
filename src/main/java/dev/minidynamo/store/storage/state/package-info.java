/**
 * The small files in which a node keeps its state: its identity, clock, rings, complete partitions
 * and purge horizon.
 */
@NullMarked
package dev.minidynamo.store.storage.state;

import org.jspecify.annotations.NullMarked;
