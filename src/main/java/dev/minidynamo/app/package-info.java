/**
 * The five programs that are servers. Each is put together in one class, a {@code ServerProgram},
 * in its own package: {@code node}, {@code cluster}, {@code agent}, {@code console} and {@code
 * lessons}. They share {@code environment}, {@code setup} and {@code members}. The cluster and the
 * console also share {@code DashboardApplication}, which is in {@code console}.
 */
@NullMarked
package dev.minidynamo.app;

import org.jspecify.annotations.NullMarked;
