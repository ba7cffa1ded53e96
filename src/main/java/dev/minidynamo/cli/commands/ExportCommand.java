package dev.minidynamo.cli.commands;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

import java.nio.charset.StandardCharsets;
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

    /** Windows PowerShell decodes a program's output by a code page, which only ASCII survives. */
    private static final ObjectWriter ASCII =
            JsonMapper.shared().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Export only the keys that begin with this text.")
    private String prefix = "";

    @Spec private @Nullable CommandSpec spec;

    private final ProgressLine progress = ProgressLine.onTerminal();
    private long written;

    @Override
    public Integer call() throws InterruptedException {
        FailoverClient nodes = client.client();
        try (OrderedExecutor<@Nullable ExportRecord> lines = new OrderedExecutor<>(this::write)) {
            KeyLister.forEach(nodes, prefix, key -> lines.submit(key, () -> read(nodes, key)));
            lines.finish();
        }
        requireWritten();
        progress.clear();
        commandLine().getErr().println("mini-dynamo: keys exported: " + written + ".");
        return AbstractClientCommand.OK;
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }

    private void requireWritten() {
        AbstractClientCommand.requireWritten(commandLine().getOut());
    }

    /** Reads a key; returns null if it no longer exists. */
    private static @Nullable ExportRecord read(FailoverClient nodes, String key)
            throws InterruptedException {
        FailoverClient.ServerResponse response =
                nodes.sendWithRetries(FailoverClient.Call.of("GET", FailoverClient.KEY_PATH + key));
        return response.status() == FailoverClient.NOT_FOUND
                ? null
                : ExportRecord.of(key, response);
    }

    private void write(@Nullable ExportRecord line) {
        if (line != null) {
            String text = ASCII.writeValueAsString(line) + "\n";
            System.out.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
            progress.keys(++written);
            if (written % KEYS_PER_OUTPUT_CHECK == 0) {
                requireWritten();
            }
        }
    }
}
