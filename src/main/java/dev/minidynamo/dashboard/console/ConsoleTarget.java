package dev.minidynamo.dashboard.console;

import static java.util.Objects.requireNonNullElse;

import dev.minidynamo.api.EncodedKey;

import org.jspecify.annotations.Nullable;

/**
 * The key, the node, R, W and the mode that a console has chosen. Forms, links and streams all send
 * them, and each of them may be missing.
 */
public record ConsoleTarget(
        @Nullable String key,
        @Nullable String keyEncoded,
        @Nullable String node,
        @Nullable String r,
        @Nullable String w,
        @Nullable String mode) {

    public static final ConsoleTarget NONE = new ConsoleTarget(null, null, null, null, null, null);

    public EncodedKey encodedKey() {
        return EncodedKey.of(requireNonNullElse(key, ""), requireNonNullElse(keyEncoded, ""));
    }

    ConsoleTarget onlyKey() {
        return new ConsoleTarget(key, keyEncoded, null, null, null, null);
    }
}
