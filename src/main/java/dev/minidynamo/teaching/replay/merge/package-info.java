/** Puts the notes of all nodes in one order, although their clocks differ. */
@NullMarked
package dev.minidynamo.teaching.replay.merge;

import org.jspecify.annotations.NullMarked;
