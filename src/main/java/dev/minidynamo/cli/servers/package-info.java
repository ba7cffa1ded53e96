/**
 * {@code MainCommand} reads the command line. A command that starts a server is one call of a
 * program in the package {@code app}.
 */
@NullMarked
package dev.minidynamo.cli.servers;

import org.jspecify.annotations.NullMarked;
