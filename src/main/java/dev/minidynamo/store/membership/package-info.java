/**
 * Membership (Dynamo §4.8): nodes join and leave. With {@code RingChangeCoordinator}, the members
 * agree on the new ring, and {@code RingGossip} spreads it. The package {@code heartbeat} detects
 * failures, and {@code catchup} moves the keys to their new owners (§4.9).
 */
@NullMarked
package dev.minidynamo.store.membership;

import org.jspecify.annotations.NullMarked;
