/**
 * The storage of one node (Dynamo §5): a log of cells on disk, with an index in memory.
 *
 * <p>Begin with {@code WalStore}. {@code IndexedCellLog} joins the log (package {@code wal}) and
 * the {@code index}; it writes with {@code CellWriter}, reads with {@code CellReader}, and frees
 * space with {@code Compactor}. Then read {@code StoreOpener} for the start after a crash, {@code
 * StoreUpkeep} for the background work, and {@code StoreDamage}.
 */
@NullMarked
package dev.minidynamo.store.storage;

import org.jspecify.annotations.NullMarked;
