package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ExportRecord;
import dev.minidynamo.client.KeyExport;
import dev.minidynamo.dashboard.console.EncodedKey;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.Objects;
import java.util.concurrent.Callable;

/** {@code export}: writes every key and its value as an {@link ExportRecord}. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description =
                "Writes all keys and values to the standard output, one line of JSON per key. The"
                        + " command import reads this format.")
public final class ExportCommand implements Callable<Integer> {

    /** The number of keys between two checks for output errors. */
    private static final int KEYS_PER_OUTPUT_CHECK = 1000;

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Export only the keys that begin with this text.")
    private String prefix = "";

    @Spec private @Nullable CommandSpec spec;

    private long written;

    @Override
    public Integer call() throws InterruptedException {
        new KeyExport(client.client(), this::write).run(EncodedKey.encode(prefix));
        requireWritten();
        // A terminal mixes both outputs, and "docker exec -it" may send them to one file.
        if (!ProgressLine.isTerminal()) {
            commandLine().getErr().println("mini-dynamo: keys exported: " + written + ".");
        }
        return AbstractClientCommand.OK;
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }

    private void requireWritten() {
        AbstractClientCommand.requireWritten(commandLine().getOut());
    }

    private void write(byte[] line) {
        System.out.writeBytes(line);
        if (++written % KEYS_PER_OUTPUT_CHECK == 0) {
            requireWritten();
        }
    }
}
