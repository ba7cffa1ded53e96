/**
 * The ports to the outside world (clock, scheduler, worker and disk), and the helpers {@link
 * Invariants} and {@link LatencyWindow}.
 */
@NullMarked
package dev.minidynamo.model.ports;

import org.jspecify.annotations.NullMarked;
import dev.minidynamo.store.ports.Invariants;
import dev.minidynamo.store.ports.LatencyWindow;
