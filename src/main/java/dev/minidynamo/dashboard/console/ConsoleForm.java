package dev.minidynamo.dashboard.console;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;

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

    /** Creates a request from the fields of a form, with defaults for missing fields. */
    public static ConsoleForm of(Map<String, String> given, ClusterConfig config) {
        EncodedKey key = EncodedKey.of(given);
        boolean sameKey = given.getOrDefault("contextOf", key.encoded()).equals(key.encoded());
        return new ConsoleForm(
                given.getOrDefault("operation", "get").toLowerCase(Locale.ROOT),
                given.getOrDefault("node", config.ids().getFirst().value()),
                key,
                // HTML forms end each line with \r\n, the console's script with \n.
                given.getOrDefault("value", "").replace("\r\n", "\n"),
                ConsoleValueFormat.of(given.getOrDefault("format", "text")),
                given.getOrDefault("r", String.valueOf(config.r())),
                given.getOrDefault("w", String.valueOf(config.w())),
                given.getOrDefault("mode", "sloppy"),
                sameKey ? given.getOrDefault("context", "").strip() : "");
    }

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
