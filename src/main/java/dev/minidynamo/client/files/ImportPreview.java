package dev.minidynamo.client.files;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeySource;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.model.Key;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * What an import would store, found by reading the file without a cluster.
 *
 * @param first the first entries, with the beginnings of their values
 * @param entries the number of entries that were checked
 * @param complete whether these are all entries of the file
 */
public record ImportPreview(
        List<Entry> first, long entries, boolean complete, int largestValueBytes) {

    private static final int FIRST_ENTRIES = 5;
    private static final int SHOWN_CHARS = 160;

    /** The default of the setting {@code max-value-bytes}. */
    private static final int USUAL_MAX_VALUE_BYTES = 1 << 20;

    public record Entry(Key key, String value) {

        static Entry of(KeyLine line) {
            if (line.values().isEmpty()) {
                return new Entry(Key.of(line.key()), "no value");
            }
            ValueToWrite value = line.values().getFirst();
            String text = ValueTextDecoder.decode(value.bytes(), value.contentType());
            String shown =
                    text == null
                            ? value.bytes().length + " bytes"
                            : ValueTextDecoder.truncate(text, SHOWN_CHARS);
            int others = line.values().size() - 1;
            return new Entry(
                    Key.of(line.key()), shown + (others == 0 ? "" : " and " + others + " more"));
        }
    }

    /**
     * Checks the entries for as long as {@code goOn} says so.
     *
     * @param goOn gets the number of entries so far
     * @throws InvalidInputException for the first entry that is not valid, with its place
     */
    public static ImportPreview of(KeySource file, LongPredicate goOn) throws IOException {
        List<Entry> first = new ArrayList<>();
        long entries = 0;
        int largest = 0;
        try {
            for (KeyLine line = file.next(); line != null; line = file.next()) {
                if (first.size() < FIRST_ENTRIES) {
                    first.add(Entry.of(line));
                }
                for (ValueToWrite value : line.values()) {
                    largest = Math.max(largest, value.bytes().length);
                }
                if (!goOn.test(++entries) && entries >= FIRST_ENTRIES) {
                    return new ImportPreview(first, entries, false, largest);
                }
            }
        } catch (InvalidInputException invalid) {
            throw new InvalidInputException(
                    "line %d, entry %d: %s"
                            .formatted(file.line(), entries + 1, invalid.sentence()));
        }
        return new ImportPreview(first, entries, true, largest);
    }

    /** Returns a sentence if a value is too large for nodes with the default settings; else "". */
    public String warning() {
        return largestValueBytes <= USUAL_MAX_VALUE_BYTES
                ? ""
                : "the largest value has %d bytes. Nodes take more than 1 MiB only with the setting max-value-bytes."
                        .formatted(largestValueBytes);
    }
}
