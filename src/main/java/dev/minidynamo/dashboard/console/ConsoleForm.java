package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.Credential;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request that a user enters in the console of the page. R, W and the mode are not checked here,
 * because the node refuses invalid values.
 *
 * @param context the context that an earlier read returned, if a write replaces the values of that
 *     read; otherwise empty
 * @param valueRequired whether a put of an empty value is refused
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
        String context,
        KeptMetadata kept,
        boolean valueRequired,
        LastGet lastGet) {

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

    public boolean deletes() {
        return operation.equals("delete");
    }

    public boolean isConditional() {
        return !reads() && lastGet.ifUnchanged();
    }

    /**
     * Returns the condition, if any; throws {@link IllegalArgumentException} if the key was not
     * read.
     */
    @Nullable ConditionHeader condition() {
        if (!isConditional()) {
            return null;
        }
        if (!lastGet.isOf(key)) {
            throw new IllegalArgumentException(
                    "The condition needs a Get of this key, so nothing was changed. Press Get"
                            + " first.");
        }
        return lastGet.seen().header();
    }

    /**
     * Returns the quorum and the mode of the request if they are not the cluster's defaults, such
     * as "W=1, strict"; otherwise an empty text.
     */
    public String unusualOptions(ClusterSnapshot cluster) {
        String usedMode = isConditional() ? "strict" : mode;
        return Stream.of(
                        unusualQuorum(cluster.config()),
                        usedMode.equals(cluster.mode()) ? "" : usedMode)
                .filter(option -> !option.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Returns the quorum of the request, such as "W=1", or an empty text if it is the default. */
    public String unusualQuorum(ClusterConfig config) {
        if (reads()) {
            return r.equals(String.valueOf(config.r())) ? "" : "R=" + r;
        }
        return isConditional() || w.equals(String.valueOf(config.w())) ? "" : "W=" + w;
    }

    /** Returns the same request with the context of a read. */
    public ConsoleForm withContext(String read) {
        return new ConsoleForm(
                operation,
                node,
                key,
                value,
                format,
                r,
                w,
                mode,
                read,
                kept,
                valueRequired,
                lastGet);
    }

    /** Returns the request; throws {@link IllegalArgumentException} if a field is not valid. */
    KeyLine request() {
        if (reads()) {
            return KeyLine.get(key.bytes());
        }
        if (deletes()) {
            return KeyLine.delete(key.bytes()).replacing(context);
        }
        if (!puts()) {
            throw new IllegalArgumentException("The operation must be get, put or delete.");
        }
        long expiry = kept.expiry(System.currentTimeMillis());
        return KeyLine.put(key.bytes(), new ValueToWrite(bytes(), contentType(), 0, expiry))
                .replacing(context);
    }

    KeyQuery query() {
        if (isConditional()) {
            return KeyQuery.NONE.mode("strict");
        }
        return (reads() ? KeyQuery.NONE.r(r) : KeyQuery.NONE.w(w)).mode(mode);
    }

    private String contentType() {
        return kept.type().isEmpty() ? format.contentType : kept.type();
    }

    private byte[] bytes() {
        if (valueRequired && value.isEmpty()) {
            throw new IllegalArgumentException(
                    "The field Value is empty, so nothing was stored. The page Keys can store an"
                            + " empty value.");
        }
        return format.parse(value, contentType());
    }

    /**
     * Returns the request as a curl command. The command takes the credential, if there is one,
     * from its environment variable.
     */
    String curl(String server, @Nullable Credential credential) {
        String curl = credential == null ? "curl " : "curl -H \"" + credential.header() + "\" ";
        if (!reads() && !context.isEmpty()) {
            curl += "-H " + quoted(KeyHeaders.CONTEXT + ": " + context) + " ";
        }
        ConditionHeader condition = condition();
        if (condition != null) {
            curl += "-H " + quoted(condition.name() + ": " + condition.value()) + " ";
        }
        KeyLine request = request();
        String url = quoted(server + query().pathOf(request));
        if (!puts()) {
            return curl + (reads() ? "" : "-X DELETE ") + url;
        }
        String put = curl + "-X PUT -H " + quoted("Content-Type: " + contentType());
        byte[] bytes = request.values().getFirst().bytes();
        boolean asTyped = Arrays.equals(bytes, value.getBytes(StandardCharsets.UTF_8));
        if (asTyped && bytes.length < MAX_ARGUMENT_BYTES) {
            return put + " --data-raw " + quoted(value) + " " + url;
        }
        String input =
                asTyped
                        ? quoted(value)
                        : quoted(ConsoleValueFormat.HEX.show(bytes, null)) + " | xxd -r -p";
        return "printf %s " + input + " | " + put + " --data-binary @- " + url;
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
