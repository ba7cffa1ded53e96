package dev.minidynamo.core.node;

/** An event for operators. Its kind is one word, by which the timeline can be filtered. */
public record NodeEvent(long sequence, long atMillis, String kind, String text) {}
