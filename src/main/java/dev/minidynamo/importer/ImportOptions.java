package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.ValueTextDecoder;

import org.jspecify.annotations.Nullable;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How a file of records becomes keys. What is not given is found out from the file.
 *
 * @param given the values as the user has written them. Only {@link ImportOption#KEY} can have
 *     several, and a switch has the value {@link #ON}.
 */
public record ImportOptions(Map<ImportOption, List<String>> given) {

    public static final ImportOptions NONE = new ImportOptions(Map.of());
    public static final String ON = "true";

    /** The value of {@link #headerLine} for a table without a header. */
    static final int NO_HEADER = 0;

    private static final ImportOption[] KEY_OPTIONS = {
        ImportOption.KEY, ImportOption.KEY_NAMES, ImportOption.KEY_NUMBER
    };

    /** How a table writes a quote within a cell. */
    enum Quotes {
        DOUBLE,
        BACKSLASH,
        /** A quote is an ordinary character. */
        NONE
    }

    /** Returns these options with new values for one option. An empty list removes the option. */
    public ImportOptions with(ImportOption option, List<String> values) {
        Map<ImportOption, List<String>> changed = new TreeMap<>(given);
        changed.compute(option, (_, _) -> values.isEmpty() ? null : List.copyOf(values));
        return new ImportOptions(changed);
    }

    public ImportOptions with(ImportOption option, String value) {
        return with(option, List.of(value));
    }

    public ImportOptions without(ImportOption option) {
        return with(option, List.of());
    }

    public boolean has(ImportOption option) {
        return given.containsKey(option);
    }

    /** Returns the value of an option, or an empty text. */
    public String text(ImportOption option) {
        return given.getOrDefault(option, List.of("")).getFirst();
    }

    /**
     * Returns the fields from which a record's key is built. Their values are joined with slashes.
     */
    public List<String> keyFields() {
        return given.getOrDefault(ImportOption.KEY, List.of());
    }

    /** Whether the options say where the keys are. Otherwise the file has to be an export. */
    public boolean choosesKeys() {
        return !agreesOnKey(NONE);
    }

    ImportOptions withoutKey() {
        return without(ImportOption.KEY)
                .without(ImportOption.KEY_NAMES)
                .without(ImportOption.KEY_NUMBER);
    }

    boolean agreesOnKey(ImportOptions other) {
        return agreesOn(other, KEY_OPTIONS);
    }

    boolean agreesOn(ImportOptions other, ImportOption... options) {
        return Stream.of(options)
                .allMatch(option -> Objects.equals(given.get(option), other.given.get(option)));
    }

    boolean includes(ImportOptions other) {
        return given.entrySet().containsAll(other.given.entrySet());
    }

    /** Throws an {@link InvalidInputException} if a value is not valid. */
    void check() {
        charset();
        separator();
        headerLine();
        quotes();
        if (Stream.of(KEY_OPTIONS).filter(this::has).count() > 1) {
            throw new InvalidInputException(
                    "the keys are fields of the records, their names or their numbers; choose"
                            + " one.");
        }
    }

    @Nullable Charset charset() {
        try {
            return has(ImportOption.CHARSET)
                    ? Charset.forName(text(ImportOption.CHARSET).strip())
                    : null;
        } catch (IllegalArgumentException e) {
            throw invalid(ImportOption.CHARSET, "a known one, such as utf-8 or windows-1252");
        }
    }

    @Nullable Character separator() {
        String text = text(ImportOption.SEPARATOR);
        if (!has(ImportOption.SEPARATOR)) {
            return null;
        }
        if (text.equalsIgnoreCase("tab") || text.equals("\\t")) {
            return '\t';
        }
        if (text.length() != 1 || "\"\r\n".contains(text)) {
            throw invalid(ImportOption.SEPARATOR, "one character, such as ; or the word tab");
        }
        return text.charAt(0);
    }

    @Nullable Integer headerLine() {
        String text = text(ImportOption.HEADER);
        if (!has(ImportOption.HEADER)) {
            return null;
        }
        if (text.equalsIgnoreCase("none")) {
            return NO_HEADER;
        }
        if (!text.matches("[1-9][0-9]{0,8}")) {
            throw invalid(ImportOption.HEADER, "the number of a line, from 1 on, or the word none");
        }
        return Integer.valueOf(text);
    }

    boolean isHeaderless() {
        return Objects.equals(headerLine(), NO_HEADER);
    }

    Quotes quotes() {
        try {
            return has(ImportOption.QUOTES)
                    ? Quotes.valueOf(text(ImportOption.QUOTES).toUpperCase(Locale.ROOT))
                    : Quotes.DOUBLE;
        } catch (IllegalArgumentException e) {
            throw invalid(ImportOption.QUOTES, "double, backslash or none");
        }
    }

    private InvalidInputException invalid(ImportOption option, String accepted) {
        return new InvalidInputException(
                "%s is \"%s\"; it must be %s."
                        .formatted(
                                option.word(),
                                ValueTextDecoder.truncate(text(option), 100),
                                accepted));
    }
}
