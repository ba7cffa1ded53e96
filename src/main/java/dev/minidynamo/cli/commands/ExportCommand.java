package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.bulk.KeyExport;
import dev.minidynamo.config.CommandException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;

/** {@code export}: writes every key and its value as a line of JSON. */
@Command(
        name = "export",
        description =
                "Writes all keys and values, one line of JSON per key. The command import reads"
                        + " this format. An export that breaks off ends with INCOMPLETE. With"
                        + " --data-dir, it reads folders instead of a cluster.")
public final class ExportCommand extends AbstractClientCommand {

    private static final int KEYS_PER_PROGRESS = 1000;

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin private final ClientOptions.Mode mode = new ClientOptions.Mode();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Export only the keys that begin with this text.")
    private String prefix = "";

    @Option(
            names = "--data-dir",
            paramLabel = "FOLDER",
            description =
                    "Read this folder, and change nothing in it: a backup, the folder of a stopped"
                            + " node, a folder of such folders, or a folder set-aside. Repeat the"
                            + " option for more; the newest value of each key wins.")
    private List<Path> folders = new ArrayList<>();

    @Option(
            names = "--partial",
            description =
                    "With --data-dir: accept what can be read, even if the folders are damaged or"
                            + " do not cover the ring.")
    private boolean partial;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "The file to write, gzipped if its name ends with .gz. It gets this name only"
                            + " when it is complete (default: the standard output).")
    private String file = "-";

    private long written;

    /** The warnings and notes for the user. They are printed after the progress line is gone. */
    private final List<String> remarks = new ArrayList<>();

    @Override
    int run() {
        checkOptions();
        file = resolveHome(file);
        folders = folders.stream().map(folder -> Path.of(resolveHome(folder.toString()))).toList();
        boolean toFile = !file.equals("-");
        boolean showsProgress =
                toFile ? ProgressLine.isErrorTerminal() : ProgressLine.fitsBesideOutput();
        try (ExportOutput out =
                        toFile
                                ? ExportOutput.ofFile(Path.of(file))
                                : ExportOutput.ofStandardOutput();
                ProgressLine progress = new ProgressLine(showsProgress)) {
            if (folders.isEmpty()) {
                KeyClient nodes = client.patientClient();
                new KeyExport(nodes, mode.addTo(KeyQuery.NONE))
                        .run(AbstractKeyCommand.utf8(prefix), line -> write(line, out, progress));
                progress.clear();
                warnIfSloppy(mode, nodes);
                printWarningsOf(nodes);
            } else {
                exportFolders(out, progress, toFile);
            }
            out.complete();
            if (file.matches("(?i).*\\.(zip|bz2|xz|zst|7z|tgz|tar|tar\\.gz)")) {
                remarks.add(
                        "despite its name, %s is %s text with lines of JSON, which import reads."
                                .formatted(
                                        file,
                                        ExportOutput.isGzipped(Path.of(file))
                                                ? "gzipped"
                                                : "plain"));
            }
        } catch (UncheckedIOException e) {
            return notWritten(Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            return notWritten(e);
        } finally {
            remarks.forEach(this::warn);
        }
        if (toFile) {
            json(Map.of("exported", written));
        }
        // The count is left out if the export goes to a terminal. A terminal mixes the standard
        // output and error, and "docker exec -it" may send both to one file.
        if (toFile || !ProgressLine.isTerminal()) {
            printError("keys exported: " + written + ".");
        }
        return OK;
    }

    private void checkOptions() {
        if (file.isEmpty() || file.endsWith("/") || file.endsWith(File.separator)) {
            throw new CommandException(
                    "\"" + file + "\" is not the name of a file. To choose keys, use --prefix.");
        }
        if (partial && folders.isEmpty()) {
            throw new CommandException("--partial needs --data-dir.");
        }
        if (folders.contains(Path.of(""))) {
            throw new CommandException("--data-dir is empty; it must name a folder.");
        }
        for (String option : List.of("--url", "--timeout", "--token", "--mode")) {
            if (!folders.isEmpty() && isGiven(option)) {
                throw new CommandException("--data-dir asks no node, so leave out " + option + ".");
            }
        }
    }

    private void exportFolders(ExportOutput out, ProgressLine progress, boolean toFile) {
        LongConsumer onRead =
                records -> progress.text(records + " records read, " + written + " keys exported");
        try (FolderExport export =
                new FolderExport(folders, AbstractKeyCommand.utf8(prefix), onRead)) {
            // If keys are missing, an export to a stream still runs, because its lines can be used.
            // An export to a file is skipped unless the user accepts a partial export, because the
            // file would be deleted as incomplete.
            if (partial || !toFile || export.gaps().isEmpty()) {
                export.run(line -> write(line, out, progress));
                remarks.addAll(export.notes());
            }
            List<String> gaps = export.gaps();
            remarks.addAll(gaps);
            if (!gaps.isEmpty() && !partial) {
                throw new CommandException(
                        FAILED,
                        "the export is incomplete. To accept what can be read, add --partial.");
            }
            if (!gaps.isEmpty()) {
                remarks.add("the export is partial.");
            }
        }
    }

    private void write(KeyLine line, ExportOutput out, ProgressLine progress) {
        try {
            out.write(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (++written % KEYS_PER_PROGRESS == 0) {
            progress.keys(written, "exported");
        }
    }

    private int notWritten(IOException failure) {
        if (file.equals("-")) {
            return StandardOutput.statusAfterError();
        }
        String why =
                failure instanceof NoSuchFileException
                        ? "its folder does not exist"
                        : CommandException.cause(failure);
        throw new CommandException(FAILED, file + " cannot be written: " + why + ".");
    }
}
