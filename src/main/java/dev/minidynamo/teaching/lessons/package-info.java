/**
 * The lessons: short scripts for a simulated cluster, and the changes that a visitor can make to
 * them.
 */
@NullMarked
package dev.minidynamo.teaching.lessons;

import org.jspecify.annotations.NullMarked;
