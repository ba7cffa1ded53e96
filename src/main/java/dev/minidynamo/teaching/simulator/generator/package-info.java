/**
 * Generates the plan of a simulation from a seed: the size of the cluster, the requests of its
 * clients, and the faults.
 */
@NullMarked
package dev.minidynamo.teaching.simulator.generator;

import org.jspecify.annotations.NullMarked;
