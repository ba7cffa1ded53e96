/**
 * The client commands: put, get, delete, explain, export, import, status, verify, log, nodes,
 * scenario, bench.
 */
@NullMarked
package dev.minidynamo.cli.commands;

import org.jspecify.annotations.NullMarked;
