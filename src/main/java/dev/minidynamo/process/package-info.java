/**
 * Starts, pauses, kills and restarts the processes of nodes, on this machine or through remote
 * agents.
 */
@NullMarked
package dev.minidynamo.process;

import org.jspecify.annotations.NullMarked;
