/**
 * The five programs that are servers. Each is put together in one class, a {@code ServerProgram},
 * in its own package: {@code node}, {@code cluster}, {@code agent}, {@code console} and {@code
 * lessons}. They share {@code setup} and {@code members}.
 */
@NullMarked
package dev.minidynamo.app;

import org.jspecify.annotations.NullMarked;
