/** Lets the node take notes for the replays of the dashboard, and serves them. */
@NullMarked
package dev.minidynamo.teaching.node;

import org.jspecify.annotations.NullMarked;
