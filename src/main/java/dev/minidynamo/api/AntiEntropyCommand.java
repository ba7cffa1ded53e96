package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

/** The body of {@code POST /admin/anti-entropy}; its seconds are those of {@link HintCommand}. */
public record AntiEntropyCommand(@Nullable Boolean enabled, @Nullable Integer seconds) {}
