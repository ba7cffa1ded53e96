package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

/**
 * An event that begins a step of a replay, with its time.
 *
 * @param key the key that the event is about, or null
 */
record ReplayChapter(long micros, @Nullable Key key, ReplayEvent event) {}
