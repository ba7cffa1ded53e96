package dev.minidynamo.dashboard.bigscreen;

import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleValueFormat;
import dev.minidynamo.dashboard.console.EncodedKey;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** The fields of the big screen's console, in a request or a link. Each of them may be missing. */
public record BigScreenForm(
        @Nullable String operation,
        @Nullable String key,
        @Nullable String keyEncoded,
        @Nullable String value,
        @Nullable String node,
        @Nullable String mode,
        @Nullable String context) {

    public EncodedKey encodedKey() {
        return EncodedKey.of(orElse(key, ""), orElse(keyEncoded, ""));
    }

    /** Returns the request, with a text as its value and with the cluster's own R and W. */
    public ConsoleForm request(ClusterConfig config) {
        return new ConsoleForm(
                orElse(operation, "get"),
                orElse(node, config.ids().getFirst().value()),
                encodedKey(),
                orElse(value, "").replace("\r\n", "\n"),
                ConsoleValueFormat.TEXT,
                String.valueOf(config.r()),
                String.valueOf(config.w()),
                orElse(mode, "sloppy"),
                orElse(context, ""));
    }

    private static String orElse(@Nullable String given, String otherwise) {
        return Objects.requireNonNullElse(given, otherwise);
    }
}
