package dev.minidynamo.store;

/** An event for operators. Its kind is one word, by which the timeline can be filtered. */
public record NodeEvent(long sequence, long atMillis, String kind, String text) {}
