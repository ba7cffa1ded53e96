/** The harness of the tests that take a simulated cluster through a {@link Story}. */
package dev.minidynamo.simulation.story;
