package dev.minidynamo.importer;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** The records of a file, each as JSON. */
interface RecordReader {

    /**
     * One record.
     *
     * @param fields the texts of the record's fields that can be a key, by name
     * @param name the name under which an object of JSON has the record; null in a table or an
     *     array
     * @param filledUp whether it is a row that had too few cells
     * @param flaw why the record is invalid, although reading can go on; null if it is valid
     */
    record Item(
            byte[] json,
            Map<String, String> fields,
            @Nullable String name,
            boolean filledUp,
            @Nullable String flaw) {

        static Item withFlaw(String sentence) {
            return new Item(new byte[0], Map.of(), null, false, sentence);
        }
    }

    /**
     * Returns the next record, or null at the end of the file.
     *
     * @throws InvalidInputException if reading cannot go on
     */
    @Nullable Item next();

    /** Returns the line at which the last record began, or at which an error is. */
    int line();
}
