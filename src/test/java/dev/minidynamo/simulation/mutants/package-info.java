/**
 * Planted bugs, each of which the simulator must find. A mutant wraps a node's ports, such as its
 * disk or its transport, or overrides a factory method of {@code NodeAssembly}.
 */
package dev.minidynamo.simulation.mutants;
