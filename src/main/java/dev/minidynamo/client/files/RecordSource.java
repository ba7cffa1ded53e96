package dev.minidynamo.client.files;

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
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Makes a key of each record of a file. The value is the whole record, as JSON. */
final class RecordSource implements KeySource {

    private static final int MAX_NAMES_SHOWN = 30;

    private final RecordReader records;
    private final String keyField;
    private final String prefix;

    /** What the file calls a field. */
    private final String noun;

    private final RepeatedKeys repeated;

    RecordSource(
            RecordReader records,
            String keyField,
            String prefix,
            String noun,
            RepeatedKeys repeated) {
        this.records = records;
        this.keyField = keyField;
        this.prefix = prefix;
        this.noun = noun;
        this.repeated = repeated;
    }

    @Override
    public int line() {
        return records.line();
    }

    @Override
    public @Nullable KeyLine next() throws IOException {
        RecordReader.Item record;
        try {
            record = records.next();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
        if (record == null) {
            return null;
        }
        if (record.json().length > KeyLimits.MAX_VALUE_BYTES) {
            throw tooLarge();
        }
        byte[] key = JsonLineReader.checkedKey(JsonLineReader.utf8(prefix + keyOf(record)));
        repeated.add(key);
        return KeyLine.put(key, record.json(), "application/json");
    }

    private String keyOf(RecordReader.Item record) {
        String name = find(keyField, record.fields().keySet());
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
                                    keyField,
                                    name == null
                                            ? "; it has " + names(record.fields().keySet())
                                            : ""));
        }
        return text;
    }

    /** Returns the name that a user means: the same one, or one in another letter case. */
    static @Nullable String find(String wanted, Collection<String> names) {
        if (names.contains(wanted)) {
            return wanted;
        }
        List<String> alike = names.stream().filter(wanted.strip()::equalsIgnoreCase).toList();
        if (alike.size() > 1) {
            throw new InvalidInputException(
                    "\"%s\" can mean %s; write --key exactly as one of them."
                            .formatted(wanted, names(alike)));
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
