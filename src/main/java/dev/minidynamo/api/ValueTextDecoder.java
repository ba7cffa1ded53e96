package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Locale;
import java.util.Objects;

/** Decodes a value to the text that its client meant. */
public final class ValueTextDecoder {

    private ValueTextDecoder() {}

    /**
     * Decodes a value by the charset of its content type, or as UTF-8 if that names none. Returns
     * null if the value is not text: the charset is unknown, the bytes are not valid in it, or they
     * include control characters other than tabs and line ends.
     */
    public static @Nullable String decode(byte[] value, @Nullable String contentType) {
        String text = decodeWithControls(value, contentType);
        return text == null || text.chars().anyMatch(ValueTextDecoder::isControl) ? null : text;
    }

    /** Like {@link #decode}, but also accepts control characters. */
    public static @Nullable String decodeWithControls(byte[] value, @Nullable String contentType) {
        try {
            return charsetOf(contentType).newDecoder().decode(ByteBuffer.wrap(value)).toString();
        } catch (CharacterCodingException | IllegalArgumentException notText) {
            return null;
        }
    }

    /**
     * Returns the charset of a content type, or UTF-8 if it names none. Throws {@link
     * IllegalArgumentException} for an unknown charset, and for a malformed type that names another
     * charset than UTF-8.
     */
    public static Charset charsetOf(@Nullable String contentType) {
        MediaType type = parse(contentType);
        if (type != null) {
            return Objects.requireNonNullElse(type.getCharset(), StandardCharsets.UTF_8);
        }
        String malformed = String.valueOf(contentType).toLowerCase(Locale.ROOT);
        if (malformed.contains("charset=") && !malformed.contains("charset=utf-8")) {
            throw new UnsupportedCharsetException(contentType);
        }
        return StandardCharsets.UTF_8;
    }

    public static boolean isJson(String contentType) {
        MediaType type = parse(contentType);
        return type != null
                && (type.getSubtype().equals("json") || "json".equals(type.getSubtypeSuffix()));
    }

    /**
     * Returns null for a malformed type, which a client may have stored, and for an unknown
     * charset.
     */
    private static @Nullable MediaType parse(@Nullable String contentType) {
        try {
            return contentType == null ? null : MediaType.parseMediaType(contentType);
        } catch (InvalidMediaTypeException malformed) {
            return null;
        }
    }

    private static boolean isControl(int c) {
        return Character.isISOControl(c) && c != '\t' && c != '\n' && c != '\r';
    }

    /** Cuts a text to at most {@code max} characters, of which the last is then an ellipsis. */
    public static String truncate(String text, int max) {
        return text.codePointCount(0, text.length()) <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(0, max - 1)) + "…";
    }
}
