package dev.minidynamo.cli.commands;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;

import dev.minidynamo.api.KeyApiDescription;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.client.bulk.KeyDeletion;
import dev.minidynamo.config.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.Console;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** {@code delete KEY}: deletes a key. {@code delete --prefix=TEXT}: deletes many. */
@Command(
        name = "delete",
        description =
                "Deletes a key, and succeeds even if it does not exist. With --prefix or --all,"
                        + " shows which keys it will delete, and asks.")
public final class DeleteCommand extends AbstractKeyCommand {

    /**
     * The maximum number of folders and keys that are shown: as many as fit into two lines of a
     * terminal.
     */
    private static final int MAX_NAMES_SHOWN = 6;

    @Option(
            names = "--w",
            paramLabel = "W",
            description =
                    "The number of replicas that must store the deletion, or one, quorum or all.")
    private @Nullable String w;

    @Option(
            names = "--context",
            paramLabel = "CONTEXT",
            description =
                    "The context that get printed. The deletion removes exactly the values that"
                            + " were read.")
    private @Nullable String context;

    @Option(
            names = "--if-match",
            paramLabel = "TAG",
            description =
                    "Delete only if the key's value has this version, which get --json prints; *"
                            + " means any value. Otherwise the exit status is 4.")
    private @Nullable String ifMatch;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Delete all keys that begin with this text, instead of KEY.")
    private @Nullable String prefix;

    @Option(names = "--all", description = "Delete all keys, instead of KEY.")
    private boolean all;

    @Option(names = "--yes", description = "Do not ask before deleting many keys.")
    private boolean yes;

    @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", description = "The key.")
    private @Nullable String key;

    /**
     * The number of keys in each of the first folders that were found. A key that is in no folder
     * has an entry of its own.
     */
    private final Map<String, Long> firstNames = new LinkedHashMap<>();

    private long counted;

    @Override
    int run() {
        if (Stream.of(key != null, prefix != null, all).filter(given -> given).count() != 1) {
            throw new CommandException("delete needs one of KEY, --prefix=TEXT and --all.");
        }
        if (key != null) {
            ConditionHeader condition = ifMatch == null ? null : ConditionHeader.ifMatch(ifMatch);
            KeyLine delete = KeyLine.delete(keyToDelete(key)).replacing(context);
            ServerAnswer response = send(delete, KeyQuery.NONE.w(w), condition);
            if (response.status() == HTTP_BAD_REQUEST
                    && context == null
                    && condition == null
                    && isCart(delete.key())) {
                return reportRefusal(
                        response,
                        new CommandException(
                                "this key can have several values, and a delete removes only those"
                                        + " that you have read; run get with --json, and pass its"
                                        + " context with --context."));
            }
            return reportWrite(response, "deleted");
        }
        if (context != null || ifMatch != null) {
            throw new CommandException(
                    (context != null ? "--context" : "--if-match")
                            + " applies to a single KEY; leave it out with --prefix or --all.");
        }
        // An empty prefix probably comes from a shell variable that is not set.
        if ("".equals(prefix)) {
            throw new CommandException("the prefix is empty; to delete all keys, use --all.");
        }
        return deleteMany(Objects.requireNonNullElse(prefix, ""));
    }

    private boolean isCart(byte[] name) {
        KeyApiDescription api = client.client().capabilities().describe();
        String text = new String(name, StandardCharsets.UTF_8);
        return !api.equals(KeyApiDescription.UNKNOWN)
                && api.siblings().stream().anyMatch(text::startsWith);
    }

    private int deleteMany(String beginning) {
        KeyClient nodes = client.patientClient();
        KeyDeletion deletion = new KeyDeletion(nodes, mode.addTo(KeyQuery.NONE.w(w)));
        byte[] bytes = keyAsTyped(beginning, other -> deletion.count(other, _ -> {}).keys() > 0);
        KeyDeletion.Result result;
        try (ProgressLine progress = progressLine()) {
            KeyDeletion.Count count =
                    deletion.count(
                            bytes,
                            page -> {
                                page.forEach(entry -> note(entry.keyBytes(), bytes.length));
                                progress.keys(counted, "counted");
                            });
            progress.clear();
            if (count.keys() > 0 && !yes && !confirm(count.keys(), beginning)) {
                throw new CommandException(FAILED, "nothing was deleted.");
            }
            result =
                    deletion.delete(
                            bytes,
                            count.selection(),
                            keys ->
                                    progress.bar(
                                            keys / (double) Math.max(1, count.keys()),
                                            keys + " of " + count.keys() + " keys deleted"));
            progress.clear();
        } finally {
            warnIfSloppy(mode, nodes);
            printWarningsOf(nodes);
        }
        json(Map.of("deleted", result.deleted(), "kept", result.kept()));
        if (result.kept() > 0) {
            printLine(
                    "keys that were written after the count, and are kept: " + result.kept() + ".");
        }
        printLine("keys deleted: " + result.deleted() + ".");
        return OK;
    }

    private void note(byte[] found, int prefixLength) {
        counted++;
        int end = prefixLength;
        while (end < found.length - 1 && found[end] != '/' && found[end] != ':') {
            end++;
        }
        String name = TerminalText.ofKey(Arrays.copyOf(found, Math.min(end + 1, found.length)));
        if (firstNames.size() < MAX_NAMES_SHOWN || firstNames.containsKey(name)) {
            firstNames.merge(name, 1L, Long::sum);
        }
    }

    /** Returns a text such as "shop/ (2 keys), shopping/ (1 key), and 7 more". */
    private String whatWasFound() {
        List<String> parts = new ArrayList<>();
        firstNames.forEach((name, keys) ->
                parts.add(
                        ValueTextDecoder.truncate(name, 100)
                                + (name.matches(".*[/:]") ? " (" + keys(keys) + ")" : "")));
        long others = counted - firstNames.values().stream().mapToLong(Long::longValue).sum();
        return String.join(", ", parts) + (others == 0 ? "" : ", and " + others + " more");
    }

    private static String keys(long count) {
        return count == 1 ? "1 key" : count + " keys";
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 returns null again if there is no terminal
    private boolean confirm(long keys, String beginning) {
        String which =
                keys(keys)
                        + (beginning.isEmpty()
                                ? ""
                                : " with the prefix \"" + TerminalText.escape(beginning) + "\"")
                        + " from the cluster at "
                        + client.addresses();
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new CommandException(
                    "this would delete "
                            + which
                            + ": "
                            + whatWasFound()
                            + ". There is no terminal to ask, so add --yes.");
        }
        String answer = console.readLine("Found %s.%nDelete %s? [y/N] ", whatWasFound(), which);
        return answer != null && answer.strip().matches("(?i)y|yes");
    }
}
