package dev.minidynamo.web.gate;

import dev.minidynamo.web.HttpBodyMemoryBudget;

/**
 * The limits for the body of a request.
 *
 * @param timeoutMillis the time in which the whole body must arrive
 * @param budget the memory that the body shares with those of other requests
 */
public record BodyLimits(int maxBytes, int timeoutMillis, HttpBodyMemoryBudget budget) {}
