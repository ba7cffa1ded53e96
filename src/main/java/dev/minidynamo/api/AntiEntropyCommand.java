package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /admin/anti-entropy}. The field {@code seconds} has the same meaning as
 * in {@link HintCommand}.
 */
public record AntiEntropyCommand(@Nullable Boolean enabled, @Nullable Integer seconds) {}
