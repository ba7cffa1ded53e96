package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

/**
 * The beginning of a step: what happened, and when.
 *
 * @param key the key that it is about, or null
 */
record ReplayChapter(long micros, @Nullable Key key, ReplayEvent event) {}
