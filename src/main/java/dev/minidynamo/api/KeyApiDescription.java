package dev.minidynamo.api;

import java.util.List;

/**
 * {@code OPTIONS /kv}: what a client of batches needs to know. Older releases send no description.
 *
 * @param siblings the prefixes of the keys that keep concurrent values
 */
public record KeyApiDescription(
        int maxBatchLines, int maxBatchBytes, int maxValueBytes, List<String> siblings) {}
