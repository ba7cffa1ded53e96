/**
 * Replays what the real nodes of a cluster did. The nodes take notes ({@code capture}), {@code
 * merge} puts the notes of all nodes in one order, and {@link ReplayBuilder} makes a recording of
 * them for the player of the lessons.
 */
@NullMarked
package dev.minidynamo.teaching.replay;

import org.jspecify.annotations.NullMarked;
