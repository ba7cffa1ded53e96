/**
 * The storage of one node: a log of cells on disk, an index in memory, snapshots, compaction, and
 * the files that keep its ring.
 */
@NullMarked
package dev.minidynamo.store.storage;

import org.jspecify.annotations.NullMarked;
