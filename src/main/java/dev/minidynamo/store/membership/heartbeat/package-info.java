/**
 * The failure detector (Dynamo §4.8.3): decides which peers are up, and estimates the time by their
 * clocks.
 */
@NullMarked
package dev.minidynamo.store.membership.heartbeat;

import org.jspecify.annotations.NullMarked;
