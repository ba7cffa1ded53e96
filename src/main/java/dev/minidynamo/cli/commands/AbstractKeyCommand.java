package dev.minidynamo.cli.commands;

import dev.minidynamo.dashboard.console.EncodedKey;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that reads or writes one key. */
abstract class AbstractKeyCommand extends AbstractClientCommand {

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description =
                    "strict: only the key's own replicas count toward R and W; sloppy: fallbacks"
                            + " count too (default: the nodes' setting).")
    private @Nullable String mode;

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    String key = "";

    final FailoverClient.ServerResponse send(FailoverClient.Call call) {
        return client.client().send(call);
    }

    /**
     * Returns the path and the query of the request. The key is a query parameter, because a path
     * cannot contain every key.
     */
    final String path(String parameters) {
        return FailoverClient.KEY_PATH
                + EncodedKey.encode(key)
                + parameters
                + parameter("mode", mode);
    }

    /** Returns a query parameter, or an empty text if its flag was not given. */
    static String parameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + EncodedKey.encode(value);
    }

    /** Reports the result of a write, and returns the exit status. */
    final int reportWrite(FailoverClient.ServerResponse response, String verb) {
        if (!response.ok()) {
            return reportRefusal(response);
        }
        String replicas = response.header(FailoverClient.REPLICAS);
        json(
                newJsonObject()
                        .put("outcome", verb)
                        .put("url", response.url())
                        .put("version", response.header("ETag"))
                        .put("consistency", response.header("Dynamo-Consistency"))
                        .put("replicas", replicas));
        printLine(verb + "  " + replicas);
        return OK;
    }
}
