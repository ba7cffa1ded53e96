package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyExport;
import dev.minidynamo.client.KeyLine;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.server.config.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;

/** {@code export}: writes every key and its value as a line of JSON. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description =
                "Writes all keys and values, one line of JSON per key. The command import reads"
                        + " this format. An export that breaks off ends with INCOMPLETE.")
public final class ExportCommand implements Callable<Integer> {

    private static final int KEYS_PER_PROGRESS = 1000;

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin private final ClientOptions.Mode mode = new ClientOptions.Mode();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Export only the keys that begin with this text.")
    private String prefix = "";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "The file to write. It gets this name only when it is complete (default: the"
                            + " standard output).")
    private String file = "-";

    @Spec private @Nullable CommandSpec spec;

    private long written;

    @Override
    public Integer call() {
        boolean toFile = !file.equals("-");
        boolean showsProgress =
                toFile ? ProgressLine.isErrorTerminal() : ProgressLine.fitsBesideOutput();
        try (ExportOutput out =
                        toFile
                                ? ExportOutput.ofFile(Path.of(file))
                                : ExportOutput.ofStandardOutput();
                ProgressLine progress = new ProgressLine(showsProgress)) {
            new KeyExport(client.patientClient(), mode.addTo(KeyQuery.NONE))
                    .run(AbstractKeyCommand.utf8(prefix), line -> write(line, out, progress));
            out.complete();
        } catch (ClientException failure) {
            throw AbstractClientCommand.toCommandException(failure);
        } catch (UncheckedIOException e) {
            return notWritten(Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            return notWritten(e);
        }
        // A terminal mixes both outputs, and "docker exec -it" may send them to one file.
        if (toFile || !ProgressLine.isTerminal()) {
            Objects.requireNonNull(spec)
                    .commandLine()
                    .getErr()
                    .println("mini-dynamo: keys exported: " + written + ".");
        }
        return AbstractClientCommand.OK;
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
        throw new CommandException(
                AbstractClientCommand.FAILED, file + " cannot be written: " + why + ".");
    }
}
