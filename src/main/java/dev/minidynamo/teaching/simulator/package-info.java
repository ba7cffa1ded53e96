/**
 * The simulator. It runs real nodes with virtual time, an unreliable network, faulty disks and
 * wrong clocks. One seed determines the whole run. It does not check the results itself, but passes
 * all events to a {@link SimClusterListener}.
 */
@NullMarked
package dev.minidynamo.teaching.simulator;

import org.jspecify.annotations.NullMarked;
