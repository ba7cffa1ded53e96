package dev.minidynamo.cli.commands;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.bulk.KeyImport;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.importer.ImportAdvice;
import dev.minidynamo.importer.ImportCheck;
import dev.minidynamo.importer.ImportFile;
import dev.minidynamo.importer.ImportOptions;
import dev.minidynamo.importer.ImportQuestion;
import dev.minidynamo.importer.ImportTrials;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code import}: stores the keys of an export, or the records of a table or of JSON. */
@Command(
        name = "import",
        description = {
            "Stores the keys of a file that export wrote. If it stops at an error, all lines before"
                    + " it have been stored.",
            "With --key, stores each record of a table or of JSON as one value. It checks the whole"
                    + " file first, and names the option for whatever is not clear.",
            "The file may be gzipped."
        })
public final class ImportCommand extends AbstractClientCommand {

    private static final int ENTRIES_PER_PROGRESS = 10_000;

    /** The default of the setting {@code max-value-bytes}. */
    private static final int USUAL_MAX_VALUE_BYTES = 1 << 20;

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin private final ClientOptions.Mode mode = new ClientOptions.Mode();
    @Mixin private final ImportFlags flags = new ImportFlags();

    @Option(names = "--missing", description = "Store only keys that do not exist yet.")
    private boolean missing;

    @Option(
            names = "--only",
            paramLabel = "PREFIX",
            description =
                    "Store only the keys that begin with this text. Repeat the option for more.")
    private List<String> only = List.of();

    @Option(
            names = "--dry-run",
            description = "Show the first keys and values, check the file, and store nothing.")
    private boolean dryRun;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to import (default: the standard input).")
    private String file = "-";

    private volatile KeyImport.Counts counts = KeyImport.Counts.NONE;

    /** The first entries that the check of the file has read, for the preview. */
    private final List<KeyLine> first = new ArrayList<>();

    private long checked;
    private int largestValueBytes;

    /**
     * The nodes' limit for the size of a value; the highest possible limit until they have been
     * asked.
     */
    private int maxValueBytes = KeyLimits.MAX_VALUE_BYTES;

    @Override
    int run() {
        // An empty prefix probably comes from a shell variable that is not set.
        if (only.contains("")) {
            throw new CommandException("--only is empty; to import all keys, leave it out.");
        }
        file = resolveHome(file);
        ImportOptions options = flags.toOptions();
        try (RereadableInput input =
                        new RereadableInput(file, System.in, options.choosesKeys() && !dryRun);
                ProgressLine progress = progressLine()) {
            importFrom(input, options, progress);
            return OK;
        } catch (InvalidInputException invalid) {
            throw new CommandException(
                    invalid.sentence() + " Nothing was stored." + advice(invalid));
        } catch (ClientException failure) {
            CommandException refusal = toCommandException(failure);
            throw new CommandException(
                    refusal.exitStatus(), refusal.sentence() + untriedAdvice(failure.getCause()));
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

    private void importFrom(RereadableInput input, ImportOptions options, ProgressLine progress)
            throws IOException {
        ImportFile opened = new ImportFile(input.first(), options);
        if (opened.isExport()) {
            input.stopCopying();
        }
        try {
            requireKeys(opened, options);
            if (dryRun) {
                preview(opened, progress);
                return;
            }
            KeyClient nodes = client.patientClient();
            if (!opened.isExport()) {
                maxValueBytes = nodes.capabilities().describe().maxValueBytes();
            }
            // An export is stored without being checked first. So is a pipe with one record after
            // the other, because it may never end.
            if (opened.isExport() || (opened.isSequence() && input.isPipe())) {
                input.stopCopying();
            } else {
                check(opened, new ChosenPrefixes(only), progress);
                opened = new ImportFile(input.second(), options);
            }
            store(opened, nodes, progress);
        } catch (ImportQuestion question) {
            ImportQuestion tried = question;
            if (!ImportQuestion.answersOf(question).isEmpty()) {
                tried = ImportAdvice.tried(question, options, trials(input.forTrials(), progress));
            }
            throw options.choosesKeys() || opened.isExport() ? tried : noExport(opened, tried);
        }
    }

    private ImportTrials trials(ImportTrials.Source source, ProgressLine progress) {
        return new ImportTrials(
                source,
                maxValueBytes,
                missing,
                () -> {
                    checked = 0;
                    return (_, _, _) -> countChecked(progress);
                });
    }

    private void countChecked(ProgressLine progress) {
        if (++checked % ENTRIES_PER_PROGRESS == 0) {
            progress.keys(checked, "checked");
        }
    }

    private String fileName() {
        return file.equals("-") ? "the standard input" : file;
    }

    private String advice(InvalidInputException error) {
        return flags.advice(ImportQuestion.answersOf(error), givenOptions(), file);
    }

    /**
     * Returns advice whose answers have not been tried on the file. They cannot be tried, because a
     * pipe that is stored as it arrives cannot be read again.
     */
    private String untriedAdvice(@Nullable Throwable error) {
        return flags.advice(
                ImportQuestion.answersOf(error).stream()
                        .filter(answer -> answer.options().choosesKeys())
                        .map(answer ->
                                new ImportQuestion.Answer(
                                        answer.action() + " (not tried)", answer.options()))
                        .toList(),
                givenOptions(),
                file);
    }

    private static void requireKeys(ImportFile opened, ImportOptions options) throws IOException {
        if (opened.isExport() && !options.given().isEmpty()) {
            throw new CommandException(
                    "--%s needs --key; an export has its own keys, and --only chooses among them."
                            .formatted(options.given().keySet().iterator().next().word()));
        }
        opened.requireSettled();
    }

    private CommandException noExport(ImportFile opened, ImportQuestion question) {
        return new CommandException(
                "%s is no export, whose lines look like {\"key\":\"a\",\"value\":\"1\"}, but %s. %s%s"
                        .formatted(
                                fileName(),
                                opened.description(),
                                StringUtils.capitalize(question.sentence()),
                                advice(question)));
    }

    private ImportCheck check(ImportFile opened, ChosenPrefixes chosen, ProgressLine progress)
            throws IOException {
        ImportCheck check =
                ImportCheck.of(
                        opened.entries(chosen, maxValueBytes),
                        opened.ledger(),
                        missing,
                        (entry, _, _) -> {
                            if (dryRun && first.size() < ImportCheck.FIRST_ENTRIES) {
                                first.add(entry);
                            }
                            entry.values()
                                    .forEach(value ->
                                            largestValueBytes =
                                                    Math.max(
                                                            largestValueBytes,
                                                            value.bytes().length));
                            countChecked(progress);
                        });
        progress.clear();
        return check;
    }

    private void preview(ImportFile opened, ProgressLine progress) throws IOException {
        ChosenPrefixes chosen = new ChosenPrefixes(only);
        ImportCheck check = check(opened, chosen, progress);
        chosen.warnings().forEach(this::warn);
        printEscaped(fileName() + " is " + opened.description() + ".");
        List<Map<String, String>> shown = new ArrayList<>();
        for (KeyLine entry : first) {
            String key = Key.of(entry.key()).toString();
            shown.add(new TreeMap<>(Map.of("key", key, "value", ImportCheck.beginningOf(entry))));
            printEscaped("  " + key + "  " + ImportCheck.beginningOf(entry));
        }
        if (largestValueBytes > USUAL_MAX_VALUE_BYTES) {
            warnInResult(
                    "the largest value has %d bytes. Nodes take more than 1 MiB only with the setting max-value-bytes."
                            .formatted(largestValueBytes));
        }
        json(
                new TreeMap<>(
                        Map.of(
                                "file",
                                opened.description(),
                                "entries",
                                check.entries(),
                                "keys",
                                check.keys(),
                                "repeated",
                                check.repeated(),
                                "lines",
                                opened.ledger().byField(),
                                "first",
                                shown)));
        check.summary().forEach(this::printEscaped);
        String keys = check.keys() == check.entries() ? "" : ", keys: " + check.keys();
        printLine("entries checked: " + check.entries() + keys + ". Nothing was stored.");
    }

    private void store(ImportFile opened, KeyClient nodes, ProgressLine progress)
            throws IOException {
        ChosenPrefixes chosen = new ChosenPrefixes(only);
        KeyImport storing =
                new KeyImport(
                        nodes,
                        mode.addTo(KeyQuery.NONE),
                        missing,
                        soFar -> {
                            counts = soFar;
                            progress.keys(soFar.total(), "imported");
                        });
        try {
            counts = storing.run(opened.entries(chosen, maxValueBytes));
        } finally {
            progress.clear();
            warnIfSloppy(mode, nodes);
            printWarningsOf(nodes);
        }
        chosen.warnings().forEach(this::warn);
        long skipped = counts.expired() + counts.alreadyThere() + (missing ? counts.repeated() : 0);
        json(
                Map.of(
                        "stored", counts.stored(),
                        "leftOut", skipped,
                        "expired", counts.expired(),
                        "alreadyThere", counts.alreadyThere(),
                        "repeated", counts.repeated(),
                        "lines", opened.ledger().byField()));
        opened.ledger().summary(storing.repeated()).forEach(this::printEscaped);
        counts.summary().forEach(this::printLine);
        printLine(
                "keys stored: "
                        + counts.stored()
                        + (skipped == 0 ? "" : ", skipped: " + skipped)
                        + ".");
    }
}
