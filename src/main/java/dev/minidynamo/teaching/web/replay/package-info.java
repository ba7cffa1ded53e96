/** Replays in the player of the lessons what the real nodes have just done. */
@NullMarked
package dev.minidynamo.teaching.web.replay;

import org.jspecify.annotations.NullMarked;
