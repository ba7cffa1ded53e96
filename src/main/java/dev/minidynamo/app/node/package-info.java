/**
 * {@code NodeProgram} puts one node together: the application of the package {@code server}, its
 * cluster, its data folder, and its notes for replays.
 */
@NullMarked
package dev.minidynamo.app.node;

import org.jspecify.annotations.NullMarked;
