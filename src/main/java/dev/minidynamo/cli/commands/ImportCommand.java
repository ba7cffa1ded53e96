package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ExportRecord;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.OrderedExecutor;
import dev.minidynamo.server.config.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** {@code import}: stores every {@link ExportRecord} of a file that {@code export} wrote. */
@Command(
        name = "import",
        description =
                "Stores the keys of a file that export wrote, plain or gzipped. Without FILE, or"
                    + " with \"-\", reads the standard input. If it stops at a line with an error,"
                    + " all lines before it have been stored.")
public final class ImportCommand extends AbstractClientCommand {

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();

    @Option(names = "--missing", description = "Store only keys that do not exist yet.")
    private boolean missing;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to import.")
    private String file = "-";

    /**
     * The prefixes of the keys that keep siblings. Null if the cluster does not say which, for
     * example because it requires a secret.
     */
    private @Nullable List<String> siblingPrefixes;

    /** The result of the import for one key. */
    private enum Outcome {
        STORED,
        EXPIRED,
        ALREADY_THERE
    }

    private final Map<Outcome, Long> outcomes = new EnumMap<>(Outcome.class);
    private long read;

    @Override
    int run() throws InterruptedException {
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file));
                OrderedExecutor<Outcome> writes = new OrderedExecutor<>(this::countOutcome)) {
            store(new ExportReader(in), writes);
        } catch (IOException e) {
            String what = file.equals("-") ? "the standard input" : file;
            throw new CommandException(
                    what + " cannot be read: " + CommandException.cause(e) + ".");
        }
        progressLine().clear();
        long stored = number(Outcome.STORED);
        json(
                Map.of(
                        "stored",
                        stored,
                        "leftOut",
                        read - stored,
                        "expired",
                        number(Outcome.EXPIRED),
                        "alreadyThere",
                        number(Outcome.ALREADY_THERE)));
        printSkipped(Outcome.EXPIRED, "have expired");
        printSkipped(Outcome.ALREADY_THERE, "already exist");
        printLine(
                "keys stored: "
                        + stored
                        + (stored == read ? "" : ", skipped: " + (read - stored))
                        + ".");
        return OK;
    }

    private long number(Outcome outcome) {
        return outcomes.getOrDefault(outcome, 0L);
    }

    private void printSkipped(Outcome outcome, String reason) {
        if (number(outcome) > 0) {
            printLine("keys that " + reason + ": " + number(outcome) + ".");
        }
    }

    private void store(ExportReader reader, OrderedExecutor<Outcome> writes)
            throws IOException, InterruptedException {
        FailoverClient nodes = client.client();
        ExportRecord first = next(reader, writes);
        siblingPrefixes = first == null ? null : siblingPrefixes();
        for (ExportRecord key = first; key != null; key = next(reader, writes)) {
            ExportRecord line = key;
            int lineNumber = reader.line();
            writes.submit(key.key() + "/" + key.keyEncoded(), () -> store(nodes, lineNumber, line));
        }
        writes.finish();
    }

    /**
     * Reads the next key; returns null at the end of the file. If the key cannot be read, waits
     * until all keys before it are stored, and then fails.
     */
    private static @Nullable ExportRecord next(ExportReader reader, OrderedExecutor<Outcome> writes)
            throws IOException, InterruptedException {
        try {
            return reader.next();
        } catch (CommandException invalid) {
            writes.finish();
            throw stopped(reader.line(), invalid);
        } catch (IOException unreadable) {
            writes.finish();
            throw unreadable;
        }
    }

    private static CommandException stopped(int line, CommandException reason) {
        return new CommandException(
                reason.exitStatus(), "stopped at line " + line + ": " + reason.sentence());
    }

    private Outcome store(FailoverClient nodes, int number, ExportRecord line)
            throws InterruptedException {
        try {
            return store(nodes, new ImportedKey(line));
        } catch (CommandException refused) {
            throw stopped(number, refused);
        }
    }

    private Outcome store(FailoverClient nodes, ImportedKey line) throws InterruptedException {
        List<FailoverClient.Call> puts = line.puts(System.currentTimeMillis());
        if (puts.isEmpty()) {
            return Outcome.EXPIRED;
        }
        FailoverClient.Call head = FailoverClient.Call.of("HEAD", line.path());
        FailoverClient.Call first = puts.getFirst();
        if (missing || siblingPrefixes == null || line.beginsWithAny(siblingPrefixes)) {
            FailoverClient.ServerResponse present = nodes.sendWithRetries(head);
            if (missing && present.status() != FailoverClient.NOT_FOUND) {
                return Outcome.ALREADY_THERE;
            }
            // If the key keeps siblings, the first write replaces the old values, because it has
            // their context. The other writes have no context, so they add values.
            first = first.replacing(present.header(NodeClient.CONTEXT_HEADER));
        }
        nodes.sendWithRetries(first);
        for (FailoverClient.Call put : puts.subList(1, puts.size())) {
            nodes.sendWithRetries(put);
        }
        if (puts.size() > 1
                && nodes.sendWithRetries(head).header(NodeClient.CONTEXT_HEADER) == null) {
            throw new CommandException(
                    "this cluster keeps only the last of the key's "
                            + puts.size()
                            + " values; to keep all, add a prefix of the key to siblings in"
                            + " nodes.json.");
        }
        return Outcome.STORED;
    }

    private @Nullable List<String> siblingPrefixes() {
        FailoverClient.ServerResponse ring;
        try {
            String secret = new ClientOptions.Secret().token();
            ring = new FailoverClient(client.urls, client.timeout, secret).get("/admin/ring");
        } catch (CommandException noNode) {
            return null; // a dashboard stores keys too; otherwise the first key reports the error
        }
        return ring.ok() && ring.json().path("siblings").isArray()
                ? ring.json().path("siblings").valueStream().map(JsonNode::asString).toList()
                : null;
    }

    private void countOutcome(Outcome outcome) {
        outcomes.merge(outcome, 1L, Long::sum);
        progressLine().keys(++read);
    }
}
