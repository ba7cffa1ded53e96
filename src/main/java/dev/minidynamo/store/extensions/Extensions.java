package dev.minidynamo.store.extensions;

import dev.minidynamo.store.extensions.batches.BatchCoordinator;
import dev.minidynamo.store.extensions.conditions.ConditionalWriteCoordinator;
import dev.minidynamo.store.extensions.lists.ListCoordinator;
import dev.minidynamo.store.extensions.waiting.WaitingReads;

/** The entry points of a node for the requests that the Dynamo paper does not have. */
public record Extensions(
        ConditionalWriteCoordinator conditions,
        ListCoordinator lists,
        BatchCoordinator batches,
        WaitingReads waiting) {

    /**
     * Makes batches, lists and the repeated reads of long polling run fewer operations for a
     * moment, so that requests for single keys wait less.
     */
    public void favourSingleRequests() {
        batches.window().shrink();
        waiting.onOtherRequest();
    }
}
