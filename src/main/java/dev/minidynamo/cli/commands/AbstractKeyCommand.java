package dev.minidynamo.cli.commands;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;

import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;

/** A command that reads or writes one key. */
abstract class AbstractKeyCommand extends AbstractClientCommand {

    @Mixin final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin final ClientOptions.Mode mode = new ClientOptions.Mode();

    @Mixin private final KeySpelling spelling = new KeySpelling();

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the key to read. A text such as {@code a\x09b} is ambiguous: it can be the key
     * itself, or the way in which {@code list} prints a key with a tab. The literal key is chosen
     * if it exists, and otherwise the unprintable key.
     */
    final byte[] listedKey(String text) {
        byte[] unprintable = spelling.unprintable(text);
        return unprintable == null || exists(spelling.literal(text))
                ? spelling.literal(text)
                : unprintable;
    }

    /** Like {@link #listedKey}, but fails if both keys exist. */
    final byte[] keyToDelete(String text) {
        byte[] unprintable = spelling.unprintable(text);
        return unprintable == null || exists(spelling.literal(text))
                ? keyAsTyped(text, this::exists)
                : unprintable;
    }

    /**
     * Returns the literal key to write. Fails if the text can also mean another key that exists.
     */
    final byte[] keyToWrite(String text) {
        return keyAsTyped(text, this::exists);
    }

    /**
     * Returns the literal meaning of a key or a prefix. Fails if the text has a second meaning, for
     * which {@code isStored} holds.
     */
    final byte[] keyAsTyped(String text, Predicate<byte[]> isStored) {
        byte[] unprintable = spelling.unprintable(text);
        if (unprintable != null && isStored.test(unprintable)) {
            throw new CommandException(
                    ("\"%s\" has two meanings, so nothing was changed. Add --encoded, and write %s"
                         + " for the text as you have typed it, or %s for the bytes that list"
                         + " prints in this way.")
                            .formatted(
                                    text,
                                    EncodedKey.encodeForPath(utf8(text)),
                                    EncodedKey.encodeForPath(unprintable)));
        }
        return spelling.literal(text);
    }

    private boolean exists(byte[] key) {
        if (key.length > Key.MAX_BYTES) {
            return false;
        }
        ServerAnswer answer = send(KeyLine.get(key), KeyQuery.NONE);
        if (!answer.succeeded()) {
            throw answer.refusal();
        }
        return answer.status() != CommandClient.NOT_FOUND;
    }

    final ServerAnswer send(KeyLine line, KeyQuery query) {
        return send(line, query, null);
    }

    final ServerAnswer send(KeyLine line, KeyQuery query, @Nullable ConditionHeader condition) {
        KeyClient nodes =
                line.action() == KeyLine.Action.GET ? client.readingClient() : client.client();
        try {
            ServerAnswer answer = nodes.send(line, mode.addTo(query), condition);
            if (answer.succeeded()) {
                warnIfSloppy(mode, nodes);
            }
            return answer;
        } finally {
            printWarningsOf(nodes);
        }
    }

    /** Reports the result of a write, and returns the exit status. */
    final int reportWrite(ServerAnswer response, String verb) {
        if (response.conditionFailed()) {
            String tag = response.header("ETag");
            String sentence =
                    response.http().why()
                            + (tag == null ? "" : " The value has the version " + tag + ".");
            return reportRefusal(response, new CommandException(CONDITION_FAILED, sentence));
        }
        if (!response.ok()) {
            int status = reportRefusal(response);
            // The context is in a response header, which the user cannot see.
            if (!json && !response.context().isEmpty()) {
                printError("to retry, run the command again with --context=" + response.context());
            }
            return status;
        }
        String replicas = response.header(KeyHeaders.REPLICAS);
        json(
                newJsonObject()
                        .put("outcome", verb)
                        .put("url", response.server().name())
                        .put("version", response.header("ETag"))
                        .put("consistency", response.header(KeyHeaders.CONSISTENCY))
                        .put("replicas", replicas));
        printLine(verb + "  " + replicas);
        return OK;
    }
}
