package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.client.AnswerReader;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.client.bulk.KeyLister;
import dev.minidynamo.config.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code list}: prints a range of keys. */
@Command(
        name = "list",
        description =
                "Prints keys in order, one on each line; with --json, also their versions and"
                        + " sizes. In a key that is not printable text, bytes appear as \\xHH."
                        + " --prefix, --start and --end accept this form.")
public final class ListCommand extends AbstractClientCommand {

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin private final ClientOptions.Mode mode = new ClientOptions.Mode();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "List only the keys that begin with this text.")
    private String prefix = "";

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "The same as --prefix.")
    private @Nullable String prefixArgument;

    @Option(
            names = "--start",
            paramLabel = "KEY",
            description =
                    "List only the keys from this one on. It is the lower bound, also with"
                            + " --reverse, and begins with the prefix.")
    private @Nullable String start;

    @Option(
            names = "--end",
            paramLabel = "KEY",
            description = "List only the keys before this one.")
    private @Nullable String end;

    @Option(names = "--reverse", description = "List the same keys from the last to the first.")
    private boolean reverse;

    @Option(names = "--limit", paramLabel = "COUNT", description = "List at most this many keys.")
    private long limit = Long.MAX_VALUE;

    @Option(
            names = "--r",
            paramLabel = "R",
            description = "The number of replicas that must answer, or one, quorum or all.")
    private @Nullable String r;

    @Option(
            names = "--watch",
            description =
                    "Go on, and print the list again after each change, until Ctrl+C. An empty line"
                            + " ends each list.")
    private boolean watch;

    private long listed;

    @Override
    int run() throws IOException {
        Writer out = new OutputStreamWriter(StandardOutput.open(), StandardCharsets.UTF_8);
        ListRange range = range();
        KeyQuery bounds = KeyQuery.NONE.between(range.start(), range.end());
        KeyQuery query = mode.addTo((reverse ? bounds.reversed() : bounds).r(r));
        byte[] beginning = range.prefix();
        try (ProgressLine progress = new ProgressLine(!watch && ProgressLine.fitsBesideOutput())) {
            KeyClient nodes = watch ? client.client() : client.patientClient();
            if (watch) {
                return watch(
                        nodes,
                        query.pathOfList(
                                beginning,
                                /* cursor= */ "",
                                (int) Math.min(limit, KeyLimits.MAX_PAGE_KEYS)),
                        answer -> {
                            warnIfSloppy(mode, nodes);
                            printState(answer, out);
                        });
            }
            new KeyLister(nodes, query)
                    .forEachPage(
                            beginning,
                            limit,
                            page -> {
                                progress.clear();
                                print(page, out);
                                progress.keys(listed += page.size(), "listed");
                            });
            progress.clear();
            warnIfSloppy(mode, nodes);
            return OK;
        } catch (UncheckedIOException e) {
            return StandardOutput.statusAfterError();
        }
    }

    private ListRange range() {
        if (limit < 1) {
            throw new CommandException(
                    CommandException.USAGE, "--limit is " + limit + "; it must be 1 or more.");
        }
        if (prefixArgument != null && isGiven("--prefix")) {
            throw new CommandException("the prefix is given twice; leave out PREFIX or --prefix.");
        }
        ListRange range =
                ListRange.of(
                        prefixArgument == null ? prefix : prefixArgument,
                        start,
                        end,
                        this::firstKey);
        if (range.hasEqualBounds()) {
            printError(
                    "--start and --end are the same key, and --end is excluded, so the list is"
                            + " empty.");
        }
        return range;
    }

    private Optional<byte[]> firstKey(byte[] beginning) {
        List<KeyPage.Entry> first = new ArrayList<>();
        new KeyLister(client.patientClient(), mode.addTo(KeyQuery.NONE.r(r)))
                .forEachPage(beginning, 1, first::addAll);
        return first.stream().findFirst().map(KeyPage.Entry::keyBytes);
    }

    private void printState(ServerAnswer answer, Writer out) throws IOException {
        KeyPage page = AnswerReader.page(answer.http().bytes());
        if (page == null) {
            throw answer.notANode();
        }
        print(page.keys(), out);
        out.write(System.lineSeparator());
        out.flush();
        if (page.cursor() != null && page.keys().size() < limit) {
            printError("more keys follow; --watch follows only these " + page.keys().size() + ".");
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
