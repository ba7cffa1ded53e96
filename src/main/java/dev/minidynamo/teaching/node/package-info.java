/** Lets a node take notes for the replays of the dashboard. */
@NullMarked
package dev.minidynamo.teaching.node;

import org.jspecify.annotations.NullMarked;
