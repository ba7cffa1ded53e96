package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** The keys and values of a file, one after the other. */
public interface KeySource {

    /**
     * Returns the next entry, or null at the end of the file.
     *
     * @throws InvalidInputException if the entry is not valid
     */
    @Nullable KeyLine next() throws IOException;

    /** Returns the line at which the last entry began, or at which an error is. The first is 1. */
    int line();
}
