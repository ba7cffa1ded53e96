package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ImportFile;
import dev.minidynamo.client.KeyImport;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.server.config.CommandException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** {@code import}: stores the keys of a file that {@code export} wrote. */
@Command(
        name = "import",
        description =
                "Stores the keys of a file that export wrote, plain or gzipped. Without FILE, or"
                    + " with \"-\", reads the standard input. If it stops at a line with an error,"
                    + " all lines before it have been stored.")
public final class ImportCommand extends AbstractClientCommand {

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin private final ClientOptions.Mode mode = new ClientOptions.Mode();

    @Option(names = "--missing", description = "Store only keys that do not exist yet.")
    private boolean missing;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to import.")
    private String file = "-";

    @Override
    int run() {
        KeyImport.Counts counts;
        try (ProgressLine progress = progressLine()) {
            counts = store(progress);
        }
        long skipped = counts.total() - counts.stored();
        json(
                Map.of(
                        "stored", counts.stored(),
                        "leftOut", skipped,
                        "expired", counts.expired(),
                        "alreadyThere", counts.alreadyThere()));
        printSkipped(counts.expired(), "have expired");
        printSkipped(counts.alreadyThere(), "already exist");
        printLine(
                "keys stored: "
                        + counts.stored()
                        + (skipped == 0 ? "" : ", skipped: " + skipped)
                        + ".");
        return OK;
    }

    private KeyImport.Counts store(ProgressLine progress) {
        KeyImport keyImport =
                new KeyImport(
                        client.patientClient(),
                        mode.addTo(KeyQuery.NONE),
                        missing,
                        counts -> progress.keys(counts.total(), "imported"));
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            return keyImport.run(ImportFile.ofExport(in));
        } catch (IOException e) {
            long stored = keyImport.counts().stored();
            throw new CommandException(
                    "%s cannot be read: %s.%s"
                            .formatted(
                                    file.equals("-") ? "the standard input" : file,
                                    CommandException.cause(e),
                                    stored == 0
                                            ? ""
                                            : " Keys stored before that: " + stored + "."));
        }
    }

    private void printSkipped(long count, String reason) {
        if (count > 0) {
            printLine("keys that " + reason + ": " + count + ".");
        }
    }
}
