/**
 * The simulator. It runs real nodes with virtual time, an unreliable network, faulty disks and
 * wrong clocks. One seed determines the whole run.
 *
 * <p>It does not check the results itself, but passes all events to a {@link
 * dev.minidynamo.teaching.simulator.ClusterObserver}. Nodes in production do not use this package.
 */
@NullMarked
package dev.minidynamo.simulator.sim;

import org.jspecify.annotations.NullMarked;
