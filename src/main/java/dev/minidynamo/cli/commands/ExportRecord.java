package dev.minidynamo.cli.commands;

import com.fasterxml.jackson.annotation.JsonInclude;

import dev.minidynamo.client.SiblingValue;
import dev.minidynamo.dashboard.console.EncodedKey;
import dev.minidynamo.server.config.CommandException;

import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A key and its value, as a line of JSON in an export. Binary keys are in {@code keyEncoded} and
 * binary values in {@code valueBase64}. If the key has several values, they are in {@code values}.
 * Each of them has its own value, content type and expiry time.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ExportRecord(
        @Nullable String key,
        @Nullable String keyEncoded,
        @Nullable String value,
        @JsonDeserialize(using = AnyBase64.class) byte @Nullable [] valueBase64,
        @Nullable String contentType,
        @Nullable Long expiresAtMillis,
        @Nullable List<ExportRecord> values) {

    /** The response header with the time at which a value expires. */
    static final String EXPIRES = "Dynamo-Expires";

    private static final String NO_TYPE = "application/octet-stream";

    /** The longest time to live that a node accepts. */
    private static final long MAX_TTL_SECONDS = 10L * 365 * 86_400;

    /** Reads Base64 in the standard and the URL-safe alphabet, with or without padding. */
    static final class AnyBase64 extends ValueDeserializer<byte[]> {

        @Override
        public byte[] deserialize(JsonParser parser, DeserializationContext context) {
            String text = parser.getString();
            String urlSafe = text.replace('+', '-').replace('/', '_').replaceAll("\\s", "");
            try {
                return Base64.getUrlDecoder().decode(urlSafe);
            } catch (IllegalArgumentException e) {
                throw context.weirdStringException(text, byte[].class, "no Base64");
            }
        }
    }

    ExportRecord {
        contentType = NO_TYPE.equals(contentType) ? null : contentType;
    }

    /** Creates the line for a key from a node's answer. */
    static ExportRecord of(String keyEncoded, FailoverClient.ServerResponse response) {
        String bytes = decoded(keyEncoded);
        String key = SiblingValue.text(bytes.getBytes(StandardCharsets.ISO_8859_1));
        String encodedIfBinary = key == null ? keyEncoded : null;
        if (response.status() == FailoverClient.MULTIPLE_CHOICES) {
            ExportRecord siblings =
                    JsonMapper.shared().readValue(response.bytes(), ExportRecord.class);
            return new ExportRecord(key, encodedIfBinary, null, null, null, null, siblings.values);
        }
        String value = SiblingValue.text(response.bytes());
        String expires = response.header(EXPIRES);
        return new ExportRecord(
                key,
                encodedIfBinary,
                value,
                value == null ? response.bytes() : null,
                response.header("Content-Type"),
                expires == null ? null : Long.valueOf(expires),
                null);
    }

    String path() {
        if (key != null && keyEncoded == null) {
            return FailoverClient.KEY_PATH + EncodedKey.encode(requireValidUnicode(key));
        }
        if (key == null && keyEncoded != null && isEncoded(keyEncoded)) {
            return FailoverClient.KEY_PATH + keyEncoded;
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
        return (values == null ? Stream.of(this) : values.stream())
                .map(sibling -> sibling.put(path(), nowMillis))
                .filter(Objects::nonNull)
                .toList();
    }

    private FailoverClient.@Nullable Call put(String path, long nowMillis) {
        if ((value == null) == (valueBase64 == null)) {
            throw new CommandException(
                    "a line needs a \"value\", a \"valueBase64\" or \"values\".");
        }
        byte[] bytes =
                value == null
                        ? valueBase64
                        : requireValidUnicode(value).getBytes(StandardCharsets.UTF_8);
        if (expiresAtMillis == null) {
            return FailoverClient.Call.put(path, bytes, contentType, null);
        }
        long seconds = Math.ceilDiv(expiresAtMillis - nowMillis, 1000);
        if (seconds > MAX_TTL_SECONDS) {
            throw new CommandException("\"expiresAtMillis\" is more than ten years from now.");
        }
        return seconds <= 0
                ? null
                : FailoverClient.Call.put(path + "&ttl=" + seconds, bytes, contentType, null);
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
