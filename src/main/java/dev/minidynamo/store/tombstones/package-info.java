/**
 * Removes tombstones and old entries of version vectors, once no node can need them. {@code
 * TombstoneReaper} decides when a tombstone goes, and {@code TombstoneRemoval} has the steps.
 */
@NullMarked
package dev.minidynamo.store.tombstones;

import org.jspecify.annotations.NullMarked;
