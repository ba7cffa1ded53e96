package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ExportRecord;
import dev.minidynamo.dashboard.console.EncodedKey;
import dev.minidynamo.server.config.CommandException;

import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks a line of an export, and converts it to the requests that store it. */
record ImportedKey(ExportRecord line) {

    /** The longest time to live that a node accepts. */
    private static final long MAX_TTL_SECONDS = 10L * 365 * 86_400;

    String path() {
        if (line.key() != null && line.keyEncoded() == null) {
            return FailoverClient.KEY_PATH + EncodedKey.encode(requireValidUnicode(line.key()));
        }
        if (line.key() == null && line.keyEncoded() != null && isEncoded(line.keyEncoded())) {
            return FailoverClient.KEY_PATH + line.keyEncoded();
        }
        throw new CommandException(
                "a line needs a \"key\", or a \"keyEncoded\" that is percent-encoded.");
    }

    private static boolean isEncoded(String text) {
        return text.replaceAll("%\\p{XDigit}{2}", "x").matches("[A-Za-z0-9._~-]+");
    }

    /** Whether the key begins with one of these texts. */
    boolean beginsWithAny(Collection<String> prefixes) {
        String bytes = decoded(path().substring(FailoverClient.KEY_PATH.length()));
        return prefixes.stream()
                .anyMatch(text -> bytes.startsWith(decoded(EncodedKey.encode(text))));
    }

    /** Returns a key with one character for each of its bytes. */
    private static String decoded(String encoded) {
        return UriUtils.decode(encoded, StandardCharsets.ISO_8859_1);
    }

    /** Returns the requests that store the values which have not expired by {@code nowMillis}. */
    List<FailoverClient.Call> puts(long nowMillis) {
        return (line.values() == null ? Stream.of(line) : line.values().stream())
                .map(sibling -> put(sibling, path(), nowMillis))
                .filter(Objects::nonNull)
                .toList();
    }

    private static FailoverClient.@Nullable Call put(
            ExportRecord line, String path, long nowMillis) {
        if ((line.value() == null) == (line.valueBase64() == null)) {
            throw new CommandException(
                    "a line needs a \"value\", a \"valueBase64\" or \"values\".");
        }
        byte[] bytes =
                line.value() == null
                        ? line.valueBase64()
                        : requireValidUnicode(line.value()).getBytes(StandardCharsets.UTF_8);
        if (line.expiresAtMillis() == null) {
            return FailoverClient.Call.put(path, bytes, line.contentType(), null);
        }
        long seconds = Math.ceilDiv(line.expiresAtMillis() - nowMillis, 1000);
        if (seconds > MAX_TTL_SECONDS) {
            throw new CommandException("\"expiresAtMillis\" is more than ten years from now.");
        }
        return seconds <= 0
                ? null
                : FailoverClient.Call.put(
                        path + "&ttl=" + seconds, bytes, line.contentType(), null);
    }

    /**
     * Returns the text. Refuses unpaired surrogates, which Java would replace with question marks.
     */
    private static String requireValidUnicode(String text) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new CommandException("a text contains an unpaired surrogate, such as \\ud83d.");
        }
        return text;
    }
}
