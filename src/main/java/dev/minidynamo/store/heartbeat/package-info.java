/** The failure detector: decides which peers are up, and estimates the time by their clocks. */
@NullMarked
package dev.minidynamo.store.heartbeat;

import org.jspecify.annotations.NullMarked;
