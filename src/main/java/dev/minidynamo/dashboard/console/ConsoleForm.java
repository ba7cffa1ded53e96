package dev.minidynamo.dashboard.console;

import dev.minidynamo.client.NodeClient;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A request that a user enters in the console of the page. R, W and the mode are not checked here,
 * because the node refuses invalid values.
 *
 * @param context the context that an earlier read returned, if a write replaces the values of that
 *     read; otherwise empty
 */
public record ConsoleForm(
        String operation,
        String node,
        EncodedKey key,
        String value,
        ConsoleValueFormat format,
        String r,
        String w,
        String mode,
        String context) {

    /**
     * The maximum size of a value in the arguments of curl, in bytes. A longer value is piped.
     * Linux refuses arguments of 128 KiB or more.
     */
    private static final int MAX_ARGUMENT_BYTES = 100_000;

    public boolean reads() {
        return operation.equals("get");
    }

    public boolean puts() {
        return operation.equals("put");
    }

    String method() {
        return operation.toUpperCase(Locale.ROOT);
    }

    NodeClient.@Nullable Body body() {
        return puts() ? new NodeClient.Body(format.contentType, format.parse(value)) : null;
    }

    String path() {
        String quorum = reads() ? "&r=" + EncodedKey.encode(r) : "&w=" + EncodedKey.encode(w);
        return "/kv?key=" + key.encoded() + quorum + "&mode=" + EncodedKey.encode(mode);
    }

    /**
     * Returns the request as a curl command. If {@code withToken}, the command sends the API token
     * from the environment variable {@code DYNAMO_API_TOKEN}.
     */
    String curl(String server, boolean withToken) {
        String curl = withToken ? "curl -H \"Authorization: Bearer $DYNAMO_API_TOKEN\" " : "curl ";
        if (!reads() && !context.isEmpty()) {
            curl += "-H " + quoted("Dynamo-Context: " + context) + " ";
        }
        String url = quoted(server + path());
        if (!puts()) {
            return curl + (reads() ? "" : "-X DELETE ") + url;
        }
        String put = curl + "-X PUT -H " + quoted("Content-Type: " + format.contentType);
        if (format != ConsoleValueFormat.HEX
                && value.getBytes(StandardCharsets.UTF_8).length < MAX_ARGUMENT_BYTES) {
            return put + " --data-raw " + quoted(value) + " " + url;
        }
        String bytes = format == ConsoleValueFormat.HEX ? " | xxd -r -p | " : " | ";
        return "printf %s " + quoted(value) + bytes + put + " --data-binary @- " + url;
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
