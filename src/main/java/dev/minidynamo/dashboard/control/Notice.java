package dev.minidynamo.dashboard.control;

/** The result of an action, which the page shows after the redirect. */
public record Notice(boolean good, String text) {}
