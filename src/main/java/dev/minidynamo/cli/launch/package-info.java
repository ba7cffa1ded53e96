/**
 * How a JVM with this program starts. {@code Launcher} finds a Java that is new enough, {@code
 * UnpackedProgramLoader} loads a copy of the program, and {@code ArgumentCharsetDecoder} restores
 * the arguments. {@code NodeCommandLine} builds the command for the JVM of a node.
 */
@NullMarked
package dev.minidynamo.cli.launch;

import org.jspecify.annotations.NullMarked;
