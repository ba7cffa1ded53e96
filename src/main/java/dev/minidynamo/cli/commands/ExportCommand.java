package dev.minidynamo.cli.commands;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Callable;

/** {@code export}: writes every key and its value as a {@link KeyLine}. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description =
                "Writes all keys and values to the standard output, one line of JSON per key. The"
                        + " command import reads this format.")
public final class ExportCommand implements Callable<Integer> {

    /** The number of keys between two checks for output errors. */
    private static final int UNCHECKED = 1000;

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Export only the keys that begin with this text.")
    private String prefix = "";

    @Spec private @Nullable CommandSpec spec;

    private final Progress progress = Progress.onTerminal();
    private long written;

    @Override
    public Integer call() throws InterruptedException {
        Client nodes = client.client();
        try (InOrder<@Nullable KeyLine> lines = new InOrder<>(this::write)) {
            KeyList.forEach(nodes, prefix, key -> lines.begin(key, () -> read(nodes, key)));
            lines.finish();
        }
        requireWritten();
        progress.clear();
        line().getErr().println("mini-dynamo: keys exported: " + written + ".");
        return ClientCommand.OK;
    }

    private CommandLine line() {
        return Objects.requireNonNull(spec).commandLine();
    }

    private void requireWritten() {
        ClientCommand.requireWritten(line().getOut());
    }

    /** Reads a key; returns null if it no longer exists. */
    private static @Nullable KeyLine read(Client nodes, String key) throws InterruptedException {
        Client.Answer answer = nodes.sendPatiently(Client.Call.of("GET", Client.KEYS + key));
        return answer.status() == Client.NOT_FOUND ? null : KeyLine.of(key, answer);
    }

    private void write(@Nullable KeyLine line) {
        if (line != null) {
            String text = ClientCommand.forOutput().writeValueAsString(line) + "\n";
            System.out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
            progress.keys(++written);
            if (written % UNCHECKED == 0) {
                requireWritten();
            }
        }
    }
}
