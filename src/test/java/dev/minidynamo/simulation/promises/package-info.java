/** The stories of {@code docs/promises.md}, with a package for each promise. */
package dev.minidynamo.simulation.promises;
