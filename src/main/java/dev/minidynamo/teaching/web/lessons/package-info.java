/** The lessons page: lessons, puzzles and random scenarios in a simulated cluster. */
@NullMarked
package dev.minidynamo.teaching.web.lessons;

import org.jspecify.annotations.NullMarked;
