/**
 * The ports to the outside world (clock, scheduler, worker and disk), and the helpers {@link
 * RuntimeAssertions} and {@link LatencyWindow}.
 */
@NullMarked
package dev.minidynamo.store.ports;

import org.jspecify.annotations.NullMarked;
