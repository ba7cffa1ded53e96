/**
 * How a dashboard or an agent starts the JVM of a node, in reading order.
 *
 * <ol>
 *   <li>{@code NodeCommandLine} builds the command, with the options in {@code java.options}.
 *   <li>{@code UnpackedProgramCache} has the copy of the program from which the node runs.
 *   <li>{@code JvmClassCache} is a file with which Java loads the classes of that copy faster.
 *   <li>{@code ClassCacheBuilder} creates that file if it is missing.
 * </ol>
 */
@NullMarked
package dev.minidynamo.process.jvm;

import org.jspecify.annotations.NullMarked;
