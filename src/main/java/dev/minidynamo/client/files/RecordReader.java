package dev.minidynamo.client.files;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** The records of a file, each as a JSON object. */
interface RecordReader {

    /**
     * One record.
     *
     * @param fields the texts of the record's fields that can be a key, by name
     */
    record Item(byte[] json, Map<String, String> fields) {}

    /**
     * Returns the next record, or null at the end of the file.
     *
     * @throws InvalidInputException if it is not valid
     */
    @Nullable Item next();

    /** Returns the line at which the last record began, or at which an error is. */
    int line();
}
