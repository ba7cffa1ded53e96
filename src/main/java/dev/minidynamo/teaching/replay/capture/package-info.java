/** Notes of a node about its messages, its copies and its view of the cluster. */
@NullMarked
package dev.minidynamo.teaching.replay.capture;

import org.jspecify.annotations.NullMarked;
