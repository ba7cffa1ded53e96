package dev.minidynamo.cli.commands;

import dev.minidynamo.config.OperatingSystem;
import dev.minidynamo.importer.ImportOption;
import dev.minidynamo.importer.ImportOptions;
import dev.minidynamo.importer.ImportQuestion;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/** The flags of {@code import} that say how a file of records is read; see {@link ImportOption}. */
final class ImportFlags {

    @Option(
            names = "--key",
            paramLabel = "FIELD",
            description =
                    "The column or field that has the key of a record. A field within an object is"
                        + " written as owner.id. Repeat the option to join several with a slash.")
    List<String> key = List.of();

    @Option(
            names = "--key-names",
            description = "Instead of --key: store each member of a JSON object under its name.")
    boolean keyNames;

    @Option(
            names = "--key-number",
            description = "Instead of --key: store each record under its number, from 1 on.")
    boolean keyNumber;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "The text with which the key of every record begins.")
    @Nullable String prefix;

    @Option(
            names = "--header",
            paramLabel = "LINE",
            description =
                    "The line that names the columns of a table. With none, they are called"
                            + " \"column 1\" and so on.")
    @Nullable String header;

    @Option(
            names = "--separator",
            paramLabel = "CHARACTER",
            description =
                    "What separates the cells of a table, or tab (default: what its rows show).")
    @Nullable String separator;

    @Option(
            names = "--quotes",
            paramLabel = "KIND",
            description =
                    "How a table writes a quote within quotes: double (the default) or backslash."
                            + " With none, a quote is an ordinary character.")
    @Nullable String quotes;

    @Option(
            names = "--array",
            paramLabel = "PATH",
            description =
                    "Where JSON has the records, such as data.items; a dot stands for its top.")
    @Nullable String array;

    @Option(
            names = "--charset",
            paramLabel = "NAME",
            description =
                    "The charset of the records, such as windows-1252 (default: UTF-8, or UTF-16 if"
                            + " the file shows it).")
    @Nullable String charset;

    @Option(
            names = "--skip-invalid",
            description = "Skip and count the records without a key, and the rows that do not fit.")
    boolean skipInvalid;

    ImportOptions toOptions() {
        ImportOptions options = ImportOptions.NONE;
        for (ImportOption option : ImportOption.values()) {
            options =
                    options.with(
                            option,
                            switch (option) {
                                case KEY -> key;
                                case KEY_NAMES -> listOf(keyNames ? ImportOptions.ON : null);
                                case KEY_NUMBER -> listOf(keyNumber ? ImportOptions.ON : null);
                                case PREFIX -> listOf(prefix);
                                case HEADER -> listOf(header);
                                case SEPARATOR -> listOf(separator);
                                case QUOTES -> listOf(quotes);
                                case ARRAY -> listOf(array);
                                case CHARSET -> listOf(charset);
                                case SKIP_INVALID -> listOf(skipInvalid ? ImportOptions.ON : null);
                            });
        }
        return options;
    }

    private static List<String> listOf(@Nullable String value) {
        return value == null ? List.of() : List.of(value);
    }

    /**
     * Returns the sentences that offer these answers; empty if there are none. The likeliest answer
     * comes last, as a whole command, which keeps the user's other flags except the token.
     */
    String advice(List<ImportQuestion.Answer> answers, List<OptionSpec> given, String file) {
        if (answers.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (ImportQuestion.Answer other : answers.subList(0, answers.size() - 1)) {
            String replaced = String.join(" ", flags(toOptions(), other.options()));
            text.append(
                    " To %s, use %s%s."
                            .formatted(
                                    other.action(),
                                    String.join(" ", flags(other.options(), toOptions())),
                                    replaced.isEmpty() ? "" : " instead of " + replaced));
        }
        List<String> words =
                new ArrayList<>(flags(answers.getLast().options(), ImportOptions.NONE));
        for (OptionSpec option : new LinkedHashSet<>(given)) {
            String name = option.longestName();
            if (!name.equals("--token")
                    && Stream.of(ImportOption.values())
                            .noneMatch(own -> name.equals("--" + own.word()))) {
                words.addAll(
                        option.arity().max() == 0
                                ? List.of(name)
                                : option.originalStringValues().stream()
                                        .map(value -> name + "=" + quoted(value))
                                        .toList());
            }
        }
        words.addAll(file.equals("-") ? List.of() : List.of(quoted(file)));
        return text
                + " To %s, type: import %s"
                        .formatted(answers.getLast().action(), String.join(" ", words));
    }

    /** Returns the flags in which the options differ from those before. */
    private static List<String> flags(ImportOptions options, ImportOptions before) {
        List<String> flags = new ArrayList<>();
        options.given()
                .forEach((option, values) -> {
                    if (!values.equals(before.given().get(option))) {
                        values.forEach(value ->
                                flags.add(
                                        "--"
                                                + option.word()
                                                + (option.isSwitch() ? "" : "=" + quoted(value))));
                    }
                });
        return flags;
    }

    private static String quoted(String word) {
        return OperatingSystem.CURRENT.quoted(word);
    }
}
