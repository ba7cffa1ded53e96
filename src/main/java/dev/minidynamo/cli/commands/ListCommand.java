package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyPage;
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

/** {@code list}: prints the keys that begin with a prefix. */
@Command(
        name = "list",
        description =
                "Prints keys in order, one on each line; with --json, also their versions and"
                        + " sizes. In a key that is not printable text, bytes appear as \\xHH.")
public final class ListCommand extends AbstractClientCommand {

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

    private long listed;

    @Override
    int run() {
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
            return OK;
        } catch (UncheckedIOException e) {
            return StandardOutput.statusAfterError();
        }
    }

    private void print(List<KeyPage.Entry> page, Writer out) {
        try {
            for (KeyPage.Entry entry : page) {
                out.write(
                        json
                                ? TerminalText.escapeJson(jsonWriter().writeValueAsString(entry))
                                : TerminalText.ofKey(entry.keyBytes()));
                out.write(System.lineSeparator());
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
