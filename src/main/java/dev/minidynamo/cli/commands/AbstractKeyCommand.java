package dev.minidynamo.cli.commands;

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

/** A command that reads or writes one key. */
abstract class AbstractKeyCommand extends AbstractClientCommand {

    @Mixin final ClientOptions.OfKeys client = new ClientOptions.OfKeys();
    @Mixin final ClientOptions.Mode mode = new ClientOptions.Mode();

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the key that the user means by this text. A text such as {@code a\x09b} is ambiguous:
     * it can be the key itself, or the way in which {@code list} prints a key with a tab. The
     * literal key is chosen if it exists, and otherwise the unprintable key.
     */
    final byte[] listedKey(String text) {
        byte[] unprintable = TerminalText.unprintableKey(text);
        if (unprintable == null) {
            return utf8(text);
        }
        boolean absent =
                utf8(text).length > Key.MAX_BYTES
                        || send(KeyLine.get(utf8(text)), KeyQuery.NONE).status()
                                == CommandClient.NOT_FOUND;
        return absent ? unprintable : utf8(text);
    }

    final ServerAnswer send(KeyLine line, KeyQuery query) {
        return send(line, query, null);
    }

    final ServerAnswer send(KeyLine line, KeyQuery query, @Nullable ConditionHeader condition) {
        KeyClient nodes =
                line.action() == KeyLine.Action.GET ? client.readingClient() : client.client();
        try {
            return nodes.send(line, mode.addTo(query), condition);
        } finally {
            printWarningsOf(nodes);
        }
    }

    /** Reports the result of a write, and returns the exit status. */
    final int reportWrite(ServerAnswer response, String verb) {
        if (response.conditionFailed()) {
            String tag = response.header("ETag");
            String sentence =
                    "the condition is false, so nothing was changed: the key has "
                            + (tag == null ? "no value." : "a value with the version " + tag + ".");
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
                        .put("consistency", response.header("Dynamo-Consistency"))
                        .put("replicas", replicas));
        printLine(verb + "  " + replicas);
        return OK;
    }
}
