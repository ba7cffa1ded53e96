/**
 * The messages between nodes over HTTP: {@link HttpTransport} sends them in batches, and {@code
 * ReplicationController} receives them.
 */
@NullMarked
package dev.minidynamo.server.replication;

import org.jspecify.annotations.NullMarked;
