package dev.minidynamo.dashboard.console;

import static java.util.Objects.requireNonNullElse;

import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * The fields of a console, in a form or a link. Each of them may be missing.
 *
 * @param contextOf the encoded key for which {@code context} was read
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
        @Nullable String contextOf) {

    public EncodedKey encodedKey() {
        return EncodedKey.of(requireNonNullElse(key, ""), requireNonNullElse(keyEncoded, ""));
    }

    /** Returns the fields that a link to the page may enter into the console. */
    public ConsoleFields keyAndValue() {
        return new ConsoleFields(
                null, null, key, keyEncoded, value, null, null, null, null, null, null);
    }

    /** Returns the request, with defaults for the missing fields. */
    public ConsoleForm request(ClusterConfig config) {
        boolean sameKey = contextOf == null || contextOf.equals(encodedKey().encoded());
        return new ConsoleForm(
                requireNonNullElse(operation, "get").toLowerCase(Locale.ROOT),
                requireNonNullElse(node, config.ids().getFirst().value()),
                encodedKey(),
                // HTML forms end each line with \r\n, the console's script with \n.
                requireNonNullElse(value, "").replace("\r\n", "\n"),
                ConsoleValueFormat.of(requireNonNullElse(format, "text")),
                requireNonNullElse(r, String.valueOf(config.r())),
                requireNonNullElse(w, String.valueOf(config.w())),
                requireNonNullElse(mode, "sloppy"),
                sameKey ? requireNonNullElse(context, "").strip() : "");
    }
}
