package dev.minidynamo.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.minidynamo.store.model.Key;

import org.springframework.web.util.UriUtils;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * A key on a page: as text, and as percent-encoded bytes.
 *
 * <p>Bytes that are not text are shown as {@code \xHH} and cannot be typed. For such a key, links
 * and forms also contain the bytes. When a form is submitted, the bytes determine the key, unless
 * the user has edited the text.
 */
public record EncodedKey(String text, String encoded) {

    /**
     * Returns the key with the bytes {@code encoded} if {@code text} is how those bytes are
     * displayed. Otherwise returns the key that {@code text} spells.
     */
    public static EncodedKey of(String text, String encoded) {
        try {
            // In ISO 8859-1, each character is one byte.
            String bytes = URLDecoder.decode(encoded, ISO_8859_1);
            if (Key.of(bytes.getBytes(ISO_8859_1)).toString().equals(text)) {
                return new EncodedKey(text, encode(bytes, ISO_8859_1));
            }
        } catch (IllegalArgumentException e) {
            // The bytes are not a valid key.
        }
        return new EncodedKey(text, encode(text));
    }

    public static EncodedKey of(Key key) {
        return new EncodedKey(key.toString(), encode(key.bytes()));
    }

    /** Returns the key; throws {@link IllegalArgumentException} if it is too long or empty. */
    public Key key() {
        return Key.of(bytes());
    }

    /** Returns the text for display; see {@link VisibleKeyText}. */
    public String visible() {
        try {
            return VisibleKeyText.of(key());
        } catch (IllegalArgumentException noKey) {
            return text;
        }
    }

    /** Returns the address of the key on the page Keys, relative to the dashboard. */
    public String address() {
        return "keys?key=" + encoded;
    }

    /** Returns the bytes of the key, or of a prefix; their number is not checked. */
    public byte[] bytes() {
        return decode(encoded);
    }

    static byte[] decode(String encoded) {
        return URLDecoder.decode(encoded, ISO_8859_1).getBytes(ISO_8859_1);
    }

    /** Percent-encodes bytes for a query. */
    public static String encode(byte[] bytes) {
        return encode(new String(bytes, ISO_8859_1), ISO_8859_1);
    }

    /** Percent-encodes bytes as in the field {@code keyEncoded}, for a path or a query. */
    public static String encodeForPath(byte[] bytes) {
        return UriUtils.encode(new String(bytes, ISO_8859_1), ISO_8859_1);
    }

    /** Percent-encodes a text for a query. */
    public static String encode(String text) {
        return encode(text, StandardCharsets.UTF_8);
    }

    private static String encode(String text, Charset charset) {
        return URLEncoder.encode(text, charset).replace("+", "%20");
    }
}
