package dev.minidynamo.server.gate;

import dev.minidynamo.server.http.HttpBodyMemoryBudget;

/**
 * The limits for the body of a request.
 *
 * @param timeoutMillis the time in which the whole body must arrive
 * @param budget the memory that the body shares with those of other requests
 */
public record BodyLimits(int maxBytes, int timeoutMillis, HttpBodyMemoryBudget budget) {}
