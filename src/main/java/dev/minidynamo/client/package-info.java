/**
 * Sends requests to nodes, and turns to the next node if one does not answer.
 *
 * <p>{@link NodeApi} has a method for each route that inspects or controls a node, and returns a
 * {@link NodeResult}. {@link AllNodes} asks several nodes at once, and {@link Polling} waits for a
 * state.
 *
 * <p>For keys, {@link KeyClient} builds a request, and {@link WriteDeadlines} gives a write its
 * deadline. The result is an {@link Attempt}. {@link RetryRule} decides what follows it, and {@link
 * Failover} carries that out. {@link ServerCapabilities} asks for the limits and the time. Time and
 * network come from a {@link ClientRuntime}.
 */
@NullMarked
package dev.minidynamo.client;

import org.jspecify.annotations.NullMarked;
