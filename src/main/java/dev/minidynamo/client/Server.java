package dev.minidynamo.client;

/**
 * A node or a dashboard to which a client sends requests.
 *
 * @param name what messages call it
 * @param address {@code host:port}, or a URL
 */
public record Server(String name, String address) {}
