package dev.minidynamo.dashboard.console;

import static java.util.Objects.requireNonNullElse;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * The fields of a console, in a form or a link. Each of them may be missing.
 *
 * @param contextOf the encoded key for which {@code context}, {@code keptType} and {@code
 *     keptExpiry} were read
 * @param valueRequired whether a put of an empty value is refused. The pages ask for this, because
 *     their field Value is also empty after a Get
 * @param filledKey the encoded key that the page has entered into the field Key
 * @param confirm present if the user has confirmed the {@link ConsoleQuestion}
 * @param seenOf with {@code seen} and {@code ifUnchanged}, the {@link LastGet}
 */
public record ConsoleFields(
        @Nullable String operation,
        @Nullable String node,
        @Nullable String key,
        @Nullable String keyEncoded,
        @Nullable String value,
        @Nullable String format,
        @Nullable String r,
        @Nullable String w,
        @Nullable String mode,
        @Nullable String context,
        @Nullable String contextOf,
        @Nullable String keptType,
        @Nullable Long keptExpiry,
        @Nullable Boolean valueRequired,
        @Nullable String filledKey,
        @Nullable String confirm,
        @Nullable String seenOf,
        @Nullable String seen,
        @Nullable Boolean ifUnchanged) {

    public EncodedKey encodedKey() {
        return EncodedKey.of(requireNonNullElse(key, ""), requireNonNullElse(keyEncoded, ""));
    }

    /** Whether the key is still the one that the page has entered. */
    public boolean hasFilledKey() {
        return encodedKey().encoded().equals(filledKey);
    }

    /** Returns the fields that a link to the page may enter into the console. */
    public ConsoleFields keyAndValue() {
        return new ConsoleFields(
                null,
                null,
                key,
                keyEncoded,
                value,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** Returns the request, with defaults for the missing fields. */
    public ConsoleForm request(ClusterSnapshot cluster) {
        ClusterConfig config = cluster.config();
        boolean sameKey = contextOf == null || contextOf.equals(encodedKey().encoded());
        return new ConsoleForm(
                requireNonNullElse(operation, "get").toLowerCase(Locale.ROOT),
                requireNonNullElse(node, firstRunningNode(cluster)),
                encodedKey(),
                // HTML forms end each line with \r\n, the console's script with \n.
                requireNonNullElse(value, "").replace("\r\n", "\n"),
                ConsoleValueFormat.of(requireNonNullElse(format, "text")),
                requireNonNullElse(r, String.valueOf(config.r())),
                requireNonNullElse(w, String.valueOf(config.w())),
                requireNonNullElse(mode, cluster.mode()),
                sameKey ? requireNonNullElse(context, "").strip() : "",
                sameKey
                        ? new KeptMetadata(
                                requireNonNullElse(keptType, ""),
                                requireNonNullElse(keptExpiry, 0L))
                        : KeptMetadata.NONE,
                Boolean.TRUE.equals(valueRequired),
                new LastGet(
                        requireNonNullElse(seenOf, ""),
                        new SeenVersion(requireNonNullElse(seen, "")),
                        Boolean.TRUE.equals(ifUnchanged)));
    }

    private static String firstRunningNode(ClusterSnapshot cluster) {
        return cluster.running()
                .map(NodeSnapshot::id)
                .findFirst()
                .orElse(cluster.config().ids().getFirst().value());
    }
}
