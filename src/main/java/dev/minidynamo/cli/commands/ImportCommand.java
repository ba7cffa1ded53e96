package dev.minidynamo.cli.commands;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.bulk.KeyImport;
import dev.minidynamo.client.files.ImportFile;
import dev.minidynamo.client.files.ImportOptions;
import dev.minidynamo.client.files.ImportPreview;
import dev.minidynamo.server.config.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code import}: stores the keys of an export, or the records of a table or of JSON. */
@Command(
        name = "import",
        description = {
            "Stores the keys of a file that export wrote. With --key, stores each record of a table"
                    + " or of JSON as one value.",
            "The file may be gzipped. If the command stops at an error, all entries before it have"
                    + " been stored."
        })
public final class ImportCommand extends AbstractClientCommand {

    private static final int ENTRIES_PER_PROGRESS = 10_000;

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin private final ClientOptions.Mode mode = new ClientOptions.Mode();

    @Option(names = "--missing", description = "Store only keys that do not exist yet.")
    private boolean missing;

    @Option(
            names = "--dry-run",
            description = "Show the first keys and values, check the file, and store nothing.")
    private boolean dryRun;

    @Option(
            names = "--key",
            paramLabel = "FIELD",
            description =
                    "The column or field that has the key of a record. A field within an object is"
                            + " written as owner.id.")
    private @Nullable String keyField;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "With --key: the text with which every key begins.")
    private @Nullable String prefix;

    @Option(
            names = "--charset",
            paramLabel = "NAME",
            description =
                    "With --key: the file's charset, such as windows-1252 (default: UTF-8, or"
                            + " UTF-16 if the file shows it).")
    private @Nullable String charset;

    @Option(
            names = "--separator",
            paramLabel = "CHARACTER",
            description =
                    "With --key: what separates the cells of a table, or tab (default: what the"
                            + " header shows).")
    private @Nullable String separator;

    @Option(
            names = "--array",
            paramLabel = "FIELD",
            description =
                    "With --key: the array that has the records, if a JSON object has several.")
    private @Nullable String array;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to import (default: the standard input).")
    private String file = "-";

    private KeyImport.Counts counts = KeyImport.Counts.NONE;

    @Override
    int run() {
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file));
                ProgressLine progress = progressLine()) {
            ImportFile opened =
                    new ImportFile(
                            in,
                            ImportOptions.parse(
                                    keyField,
                                    Objects.requireNonNullElse(prefix, ""),
                                    charset,
                                    separator,
                                    array));
            requireKeys(opened);
            if (dryRun) {
                check(opened, progress);
            } else {
                store(opened, progress);
            }
            return OK;
        } catch (InvalidInputException invalid) {
            throw new CommandException(invalid.sentence());
        } catch (IOException e) {
            throw new CommandException(
                    "%s cannot be read: %s.%s"
                            .formatted(
                                    fileName(),
                                    CommandException.cause(e),
                                    counts.stored() == 0
                                            ? ""
                                            : " Keys stored before that: "
                                                    + counts.stored()
                                                    + "."));
        }
    }

    private String fileName() {
        return file.equals("-") ? "the standard input" : file;
    }

    private void requireKeys(ImportFile opened) {
        if (keyField == null && !opened.isExport()) {
            throw new CommandException(
                    ("%s is no export, whose lines look like {\"key\":\"a\",\"value\":\"1\"}, but"
                         + " %s. It has the %ss %s. To store each record under one of them, type:"
                         + " import --key=%s%s")
                            .formatted(
                                    fileName(),
                                    opened.description(),
                                    opened.fieldNoun(),
                                    opened.fieldList(),
                                    quoted(
                                            Objects.requireNonNullElse(
                                                    opened.suggestedField(), "FIELD")),
                                    file.equals("-") ? "" : " " + quoted(file)));
        }
        if (keyField == null
                && Stream.of(prefix, charset, separator, array).anyMatch(Objects::nonNull)) {
            throw new CommandException(
                    "--prefix, --charset, --separator and --array need --key; an export has its own"
                            + " keys.");
        }
    }

    private static String quoted(String word) {
        return word.matches("[\\w./:@%+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private void check(ImportFile opened, ProgressLine progress) throws IOException {
        ImportPreview preview =
                ImportPreview.of(
                        opened.entries(),
                        entries -> {
                            if (entries % ENTRIES_PER_PROGRESS == 0) {
                                progress.keys(entries, "checked");
                            }
                            return true;
                        });
        progress.clear();
        ObjectNode result =
                newJsonObject().put("file", opened.description()).put("entries", preview.entries());
        ArrayNode first = result.put("repeated", opened.repeated().count()).putArray("first");
        printEscaped(fileName() + " is " + opened.description() + ".");
        for (ImportPreview.Entry entry : preview.first()) {
            first.addObject().put("key", entry.key().toString()).put("value", entry.value());
            printEscaped("  " + entry.key() + "  " + entry.value());
        }
        json(result);
        printNote(preview.warning());
        printNote(opened.repeated().summary(missing));
        printLine("entries checked: " + preview.entries() + ". Nothing was stored.");
    }

    private void store(ImportFile opened, ProgressLine progress) throws IOException {
        Consumer<KeyImport.Counts> onProgress =
                soFar -> {
                    counts = soFar;
                    progress.keys(soFar.total(), "imported");
                };
        KeyClient nodes = client.patientClient();
        try {
            counts =
                    new KeyImport(nodes, mode.addTo(KeyQuery.NONE), missing, onProgress)
                            .run(opened.entries());
        } finally {
            progress.clear();
            warnOfOpenWrites(nodes);
        }
        long skipped = counts.total() - counts.stored();
        json(
                Map.of(
                        "stored", counts.stored(),
                        "leftOut", skipped,
                        "expired", counts.expired(),
                        "alreadyThere", counts.alreadyThere(),
                        "repeated", opened.repeated().count()));
        printNote(opened.repeated().summary(missing));
        printSkipped(counts.expired(), "have expired");
        printSkipped(counts.alreadyThere(), "already exist");
        printLine(
                "keys stored: "
                        + counts.stored()
                        + (skipped == 0 ? "" : ", skipped: " + skipped)
                        + ".");
    }

    private void printNote(String sentence) {
        if (!sentence.isEmpty()) {
            printEscaped(sentence);
        }
    }

    private void printSkipped(long count, String reason) {
        if (count > 0) {
            printLine("keys that " + reason + ": " + count + ".");
        }
    }
}
