package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeySource;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.client.bulk.KeyImport;
import dev.minidynamo.client.bulk.RepeatedKeys;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What an import would do, found by reading the whole file without storing anything.
 *
 * <p>An import reads a file of records twice, because a wrong guess about its layout may show only
 * in the last line. This costs time, and input from a pipe has to be copied to a temporary file.
 *
 * @param entries the number of entries, including those that have expired or repeat a key
 * @param keys the number of different keys that the import would store
 * @param summary sentences about the lines that would not become keys
 * @param whole false if only the beginning of the file was available
 */
public record ImportCheck(
        long entries, long keys, long repeated, List<String> summary, boolean whole) {

    /** How many entries a preview shows. */
    public static final int FIRST_ENTRIES = 5;

    private static final int SHOWN_CHARS = 160;

    /** Gets each entry that would be stored. It can end the check by throwing an exception. */
    public interface Visitor {

        /** {@code isNew} says whether no earlier entry has the same key. */
        void visit(KeyLine entry, int line, boolean isNew);
    }

    /**
     * Reads all entries.
     *
     * @param firstWins whether the first of several records with the same key is kept
     * @throws InvalidInputException for the first entry that is not valid, with its line number
     */
    public static ImportCheck of(
            KeySource file, LineLedger ledger, boolean firstWins, Visitor visitor)
            throws IOException {
        RepeatedKeys repeated = new RepeatedKeys(firstWins);
        long nowMillis = System.currentTimeMillis();
        long entries = 0;
        long expired = 0;
        boolean whole = true;
        try {
            for (KeyLine entry = file.next(); entry != null; entry = file.next()) {
                entries++;
                KeyLine alive = entry.aliveAt(nowMillis);
                if (alive.values().isEmpty()) {
                    expired++;
                } else {
                    visitor.visit(alive, file.line(), repeated.add(entry.key(), file.line()));
                }
            }
        } catch (ImportTrials.RestUnknownException e) {
            whole = false;
        } catch (InvalidInputException invalid) {
            throw new ImportQuestion(
                    "line %d, entry %d: %s".formatted(file.line(), entries + 1, invalid.sentence()),
                    ImportQuestion.answersOf(invalid));
        }
        List<String> summary = new ArrayList<>(ledger.summary(repeated));
        summary.addAll(new KeyImport.Counts(0, expired, 0, 0).summary());
        return new ImportCheck(
                entries, entries - expired - repeated.count(), repeated.count(), summary, whole);
    }

    /** Returns the beginning of an entry's value, for a preview. */
    public static String beginningOf(KeyLine entry) {
        ValueToWrite value = entry.values().getFirst();
        String text = ValueTextDecoder.decode(value.bytes(), value.contentType());
        String shown =
                text == null
                        ? value.bytes().length + " bytes"
                        : ValueTextDecoder.truncate(text, SHOWN_CHARS);
        int others = entry.values().size() - 1;
        return shown + (others == 0 ? "" : " and " + others + " more");
    }
}
