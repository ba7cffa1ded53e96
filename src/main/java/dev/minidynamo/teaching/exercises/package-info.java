/**
 * The puzzles, and the rules of the store that a visitor corrects, with the checks of their goals.
 */
@NullMarked
package dev.minidynamo.teaching.exercises;

import org.jspecify.annotations.NullMarked;
