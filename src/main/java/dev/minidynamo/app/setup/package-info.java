/**
 * What each server does before its beans exist: it prepares its ports and its log, and may start
 * nodes. Begin with {@code ServerProgram}.
 */
@NullMarked
package dev.minidynamo.app.setup;

import org.jspecify.annotations.NullMarked;
