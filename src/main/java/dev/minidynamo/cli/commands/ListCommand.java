package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyPage;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.bulk.KeyLister;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code list}: prints the keys that begin with a prefix. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description =
                "Prints keys in order, one on each line. Bytes that are not printable text, and"
                        + " backslashes, appear as \\xHH.")
public final class ListCommand implements Callable<Integer> {

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin private final ClientOptions.Mode mode = new ClientOptions.Mode();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "List only the keys that begin with this text.")
    private String prefix = "";

    @Option(
            names = "--r",
            paramLabel = "R",
            description = "The number of replicas that must answer.")
    private @Nullable String r;

    @Option(
            names = "--json",
            description = "Print a line of JSON for each key, with its version and size.")
    private boolean json;

    private long listed;

    @Override
    public Integer call() {
        Writer out = new OutputStreamWriter(StandardOutput.open(), StandardCharsets.UTF_8);
        try (ProgressLine progress = new ProgressLine(ProgressLine.fitsBesideOutput())) {
            new KeyLister(client.patientClient(), mode.addTo(KeyQuery.NONE.r(r)))
                    .forEachPage(
                            AbstractKeyCommand.utf8(prefix),
                            page -> {
                                progress.clear();
                                print(page, out);
                                progress.keys(listed += page.size(), "listed");
                            });
            return AbstractClientCommand.OK;
        } catch (ClientException failure) {
            throw AbstractClientCommand.toCommandException(failure);
        } catch (UncheckedIOException e) {
            return StandardOutput.statusAfterError();
        }
    }

    private void print(List<KeyPage.Entry> page, Writer out) {
        try {
            for (KeyPage.Entry entry : page) {
                out.write(
                        json
                                ? TerminalText.escapeJson(
                                        AbstractClientCommand.jsonWriter()
                                                .writeValueAsString(entry))
                                : TerminalText.escape(entry.key()));
                out.write(System.lineSeparator());
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
