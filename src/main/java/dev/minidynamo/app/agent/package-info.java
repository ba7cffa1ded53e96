/**
 * {@code AgentProgram} puts an agent together: a small server that runs one node as a child process
 * for a dashboard elsewhere.
 */
@NullMarked
package dev.minidynamo.app.agent;

import org.jspecify.annotations.NullMarked;
