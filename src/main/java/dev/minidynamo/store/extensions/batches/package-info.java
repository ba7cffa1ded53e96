/**
 * Batches: many reads and writes in one request, as an import sends them. The entry point is {@code
 * BatchCoordinator}, and {@code BatchOperation} has the steps. The {@code OperationWindow} limits
 * how many reads and writes run at once, including those of lists.
 */
@NullMarked
package dev.minidynamo.store.extensions.batches;

import org.jspecify.annotations.NullMarked;
