package dev.minidynamo.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Reads the key of a request as bytes, from the URI as it was sent. Clients and servers normalise
 * paths: they merge {@code //}, remove {@code ;…} and resolve {@code ..}. A store that used the
 * normalised path would access another key. Many clients resolve the segments {@code .} and {@code
 * ..} before they send a request, so keys with such segments are refused in a path.
 */
public final class UriKeyParser {

    private static final String PARAMETER_ADVICE =
            "send such a key as a percent-encoded parameter: /kv?key=…";

    /** A segment of one or two dots, plain or percent-encoded, with or without parameters. */
    private static final Pattern DOT_SEGMENT =
            Pattern.compile("(^|/)(\\.|%2e){1,2}(;|/|\\z)", Pattern.CASE_INSENSITIVE);

    /** The character with which servers replace bytes that are not valid UTF-8. */
    private static final char NOT_UTF8 = '\uFFFD';

    private UriKeyParser() {}

    /** Throws 400 if a raw path and query cannot name a key. */
    public static void check(String path, @Nullable String query) {
        if (hasDotSegment(path)) {
            throw ProblemException.badRequest(
                    "the path contains a segment \".\" or \"..\", which clients and servers change;"
                            + " "
                            + PARAMETER_ADVICE);
        }
        checkEncoding(path);
        checkEncoding(query);
    }

    /** Throws 400 if a part of a URL has a wrong percent-encoding, or bytes that are not UTF-8. */
    public static void checkEncoding(@Nullable String raw) {
        if (raw != null && (raw.indexOf('%') >= 0 || raw.indexOf(NOT_UTF8) >= 0)) {
            byte[] _ = decode(raw);
        }
    }

    /** Returns the key after {@code prefix} in a raw URI. */
    public static Key fromPath(String uri, String prefix) {
        return of(decode(uri.substring(prefix.length())));
    }

    public static Key of(byte[] bytes) {
        if (bytes.length == 0) {
            throw ProblemException.badRequest("the key is empty; it must have 1 to 1,024 bytes");
        }
        if (bytes.length > Key.MAX_BYTES) {
            throw new ProblemException(
                    414, "the key has " + bytes.length + " bytes; the limit is 1,024");
        }
        Key key = Key.of(bytes);
        if (key.isHidden()) {
            throw ProblemException.badRequest(
                    "keys that begin with "
                            + EncodedKey.encodeForPath(HiddenKey.RESERVED.start())
                            + " are reserved for the state of conditional writes; choose another"
                            + " key");
        }
        return key;
    }

    /** Whether a raw path has a segment {@code .} or {@code ..}, in any encoding. */
    public static boolean hasDotSegment(String uri) {
        // Most paths have no dot; they skip the slower regular expression.
        return (uri.contains(".") || uri.contains("%2")) && DOT_SEGMENT.matcher(uri).find();
    }

    /**
     * Decodes percent-encoded text (RFC 3986, §2.1). A {@code +} is unchanged, and characters above
     * 127 become UTF-8, as {@code curl} sends them.
     */
    static byte[] decode(String raw) {
        if (raw.indexOf(NOT_UTF8) >= 0) {
            throw ProblemException.badRequest(
                    "the URL contains bytes that are not UTF-8; percent-encode them");
        }
        try {
            String bytes = toLatin1(raw.getBytes(StandardCharsets.UTF_8));
            return UriUtils.decode(bytes, StandardCharsets.ISO_8859_1)
                    .getBytes(StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(
                    "a % in the URL is not followed by two hexadecimal digits; write a percent sign"
                            + " as %25");
        }
    }

    /** Converts each byte to one character (Latin-1), because Spring's methods need text. */
    private static String toLatin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
