/**
 * The lessons: short scripts for a simulated cluster, and the changes that a visitor can make to
 * them.
 *
 * <p>{@code LessonCatalog} lists the scripts. Each step of a script has a text, and states the
 * facts on which the text relies ({@code Expectation}). After the run, {@code LessonNarrator} keeps
 * the texts whose facts hold, and {@code StepComparison} lists what a visitor's changes have done.
 */
@NullMarked
package dev.minidynamo.teaching.lessons;

import org.jspecify.annotations.NullMarked;
