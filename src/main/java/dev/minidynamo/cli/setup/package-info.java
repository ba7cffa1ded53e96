/**
 * What each server does before its beans exist: it reads and checks its settings, and chooses its
 * address. Begin with {@code ServerProgram}.
 */
@NullMarked
package dev.minidynamo.cli.setup;

import org.jspecify.annotations.NullMarked;
