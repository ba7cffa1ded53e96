package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /admin/hints}: pauses or resumes the delivery of hints, permanently or
 * for some seconds. A command with 0 seconds ends a temporary setting.
 */
public record HintCommand(@Nullable Boolean paused, @Nullable Integer seconds) {}
