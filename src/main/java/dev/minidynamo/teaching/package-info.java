/**
 * The tools for teaching: simulator, lessons, exercises, replays and the course. The store, the
 * server and the dashboard do not use them. {@link SimulationRecordingFactory} makes the recordings
 * that the player of the lessons shows.
 */
@NullMarked
package dev.minidynamo.teaching;

import org.jspecify.annotations.NullMarked;
