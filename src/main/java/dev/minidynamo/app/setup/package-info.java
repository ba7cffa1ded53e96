/**
 * What each server does before its beans exist: it reads and checks its settings, chooses its
 * address, and may start nodes. Begin with {@code ServerProgram}.
 */
@NullMarked
package dev.minidynamo.app.setup;

import org.jspecify.annotations.NullMarked;
