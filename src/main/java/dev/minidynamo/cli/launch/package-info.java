/**
 * How a JVM with this program starts, in reading order.
 *
 * <ol>
 *   <li>{@code Launcher} finds a Java that is new enough.
 *   <li>{@code ProcessKind} tells from the arguments whether the process is a server or a command.
 *   <li>{@code UnpackedProgramLoader} loads a server from an unpacked copy of the jar.
 *   <li>{@code ArgumentCharsetDecoder} restores the arguments, which {@code MainCommand} then runs.
 *   <li>{@code NodeCommandLine} builds the command with which a dashboard or an agent starts a
 *       node. It has the options in {@code java.options}, and the {@code JvmClassCache}.
 *   <li>{@code ClassCacheRecorder} creates that cache if it is missing.
 * </ol>
 */
@NullMarked
package dev.minidynamo.cli.launch;

import org.jspecify.annotations.NullMarked;
