/**
 * The command line. {@code MainCommand} in {@code servers} reads it, and {@code commands} has the
 * commands for clients. {@code launch} starts the JVM before that.
 */
@NullMarked
package dev.minidynamo.cli;

import org.jspecify.annotations.NullMarked;
