/**
 * What this store adds to the Dynamo paper: {@code conditions} (compare-and-set), {@code lists} of
 * keys, {@code batches}, and {@code waiting} (long polling). Each has one entry point in {@link
 * Extensions}, and builds on the reads, writes and rounds of the coordinator. No package of the
 * paper imports an extension.
 *
 * <p>Their messages are in {@code protocol}, and their outcomes are counted in the status of the
 * coordinator.
 */
@NullMarked
package dev.minidynamo.store.extensions;

import org.jspecify.annotations.NullMarked;
