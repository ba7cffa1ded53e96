/** The coordinator: carries out the reads and writes of clients with quorums of replicas. */
@NullMarked
package dev.minidynamo.store.coordinator;

import org.jspecify.annotations.NullMarked;
