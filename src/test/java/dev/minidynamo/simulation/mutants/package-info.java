/** Planted bugs, each of which the checks must find: a simulator is worth what it finds. */
package dev.minidynamo.simulation.mutants;
