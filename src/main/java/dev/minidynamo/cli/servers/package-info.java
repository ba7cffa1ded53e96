/**
 * The commands that start servers. {@code MainCommand} reads the command line. It runs a {@code
 * LocalCluster}, one {@code NodeApplication}, or the command that the user has named.
 */
@NullMarked
package dev.minidynamo.cli.servers;

import org.jspecify.annotations.NullMarked;
