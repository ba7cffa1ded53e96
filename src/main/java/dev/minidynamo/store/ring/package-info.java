/**
 * The owners of a key, by consistent hashing (Dynamo §4.2, §4.3): tokens, vnodes, the ring, and the
 * preference list of a partition.
 */
@NullMarked
package dev.minidynamo.store.ring;

import org.jspecify.annotations.NullMarked;
