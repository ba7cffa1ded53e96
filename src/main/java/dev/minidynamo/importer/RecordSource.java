package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.JsonLineReader;
import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeySource;
import dev.minidynamo.api.ValueTextDecoder;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.exc.JacksonIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Makes a key of each record of a file. The value is the whole record, as JSON. */
final class RecordSource implements KeySource {

    private static final int MAX_NAMES_SHOWN = 30;

    private final RecordReader records;
    private final ImportOptions options;
    private final int maxValueBytes;
    private final LineLedger ledger;

    /** The word for a field in messages: "column" for a table, and "field" for JSON. */
    private final String noun;

    private long entries;

    RecordSource(
            RecordReader records,
            ImportOptions options,
            int maxValueBytes,
            String noun,
            LineLedger ledger) {
        this.records = records;
        this.options = options;
        this.maxValueBytes = maxValueBytes;
        this.noun = noun;
        this.ledger = ledger;
    }

    @Override
    public int line() {
        return records.line();
    }

    @Override
    public @Nullable KeyLine next() throws IOException {
        for (RecordReader.Item record = read(); record != null; record = read()) {
            try {
                KeyLine entry = toEntry(record);
                ledger.add(LineLedger.Reason.FILLED_UP, line(), record.filledUp() ? 1 : 0);
                entries++;
                return entry;
            } catch (ImportQuestion question) {
                throw question;
            } catch (InvalidInputException invalid) {
                if (!options.has(ImportOption.SKIP_INVALID)) {
                    throw aboutInvalid(record, invalid);
                }
                ledger.add(LineLedger.Reason.INVALID, line(), 1);
            }
        }
        return null;
    }

    private ImportQuestion aboutInvalid(RecordReader.Item record, InvalidInputException invalid) {
        List<ImportQuestion.Answer> answers = new ArrayList<>();
        if (options.has(ImportOption.KEY)
                && record.flaw() == null
                && record.json().length <= maxValueBytes) {
            answers.add(new ImportQuestion.Answer("store each record", options.withoutKey()));
        }
        answers.add(
                new ImportQuestion.Answer(
                        "skip such records",
                        options.with(ImportOption.SKIP_INVALID, ImportOptions.ON)));
        return new ImportQuestion(invalid.sentence(), answers);
    }

    private RecordReader.@Nullable Item read() throws IOException {
        try {
            return records.next();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private KeyLine toEntry(RecordReader.Item record) {
        if (record.flaw() != null) {
            throw new InvalidInputException(record.flaw());
        }
        if (record.json().length > maxValueBytes) {
            throw new InvalidInputException(
                    "the record is larger than the largest value, which has "
                            + maxValueBytes
                            + " bytes (the setting max-value-bytes).");
        }
        StringJoiner key = new StringJoiner("/", options.text(ImportOption.PREFIX), "");
        if (record.name() != null) {
            key.add(record.name());
        } else if (options.has(ImportOption.KEY_NUMBER)) {
            key.add(String.valueOf(entries + 1));
        }
        for (String field : options.keyFields()) {
            key.add(textOf(record, field));
        }
        return KeyLine.put(
                JsonLineReader.checkedKey(JsonLineReader.utf8(key.toString())),
                record.json(),
                "application/json");
    }

    private String textOf(RecordReader.Item record, String field) {
        String name = find(field, record.fields().keySet());
        String text = name == null ? "" : String.valueOf(record.fields().get(name)).strip();
        if (text.isEmpty()) {
            String excerpt =
                    new String(
                            record.json(),
                            0,
                            Math.min(400, record.json().length),
                            StandardCharsets.UTF_8);
            throw new InvalidInputException(
                    "the record %s has no text or number in the %s \"%s\"%s."
                            .formatted(
                                    ValueTextDecoder.truncate(excerpt, 80),
                                    noun,
                                    field,
                                    name == null
                                            ? "; it has " + names(record.fields().keySet())
                                            : ""));
        }
        return text;
    }

    /** Whether the names include each field of the key, in any letter case. */
    static boolean hasKey(Collection<String> names, ImportOptions options) {
        return options.has(ImportOption.KEY)
                && options.keyFields().stream()
                        .allMatch(field ->
                                names.contains(field)
                                        || names.stream()
                                                .anyMatch(field.strip()::equalsIgnoreCase));
    }

    /** Returns the name that a user means: the same one, or one in another letter case. */
    private @Nullable String find(String wanted, Collection<String> names) {
        if (names.contains(wanted)) {
            return wanted;
        }
        List<String> alike = names.stream().filter(wanted.strip()::equalsIgnoreCase).toList();
        if (alike.size() > 1) {
            List<ImportQuestion.Answer> answers = new ArrayList<>();
            for (String name : alike.subList(0, 2)) {
                List<String> fields =
                        options.keyFields().stream()
                                .map(field -> field.equals(wanted) ? name : field)
                                .toList();
                answers.addFirst(
                        new ImportQuestion.Answer(
                                "store each record", options.with(ImportOption.KEY, fields)));
            }
            throw new ImportQuestion(
                    "\"%s\" can mean %s.".formatted(wanted, names(alike)), answers);
        }
        return alike.isEmpty() ? null : alike.getFirst();
    }

    /** Lists names for a message. */
    static String names(Collection<String> names) {
        String first =
                names.stream()
                        .limit(MAX_NAMES_SHOWN)
                        .map(name -> '"' + ValueTextDecoder.truncate(name, 40) + '"')
                        .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? "none"
                : first + (names.size() > MAX_NAMES_SHOWN ? " and more" : "");
    }

    static InvalidInputException tooLarge() {
        return new InvalidInputException(
                "the record is larger than the largest value, which has %d bytes; perhaps a quote is not closed."
                        .formatted(KeyLimits.MAX_VALUE_BYTES));
    }
}
