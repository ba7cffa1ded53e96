package dev.minidynamo.dashboard.keys;

import dev.minidynamo.client.KeyLimits;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.client.ValueTextDecoder;
import dev.minidynamo.store.model.Cell;

import org.jspecify.annotations.Nullable;

import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The value that a form asks to store. What the user has not changed stays as it was.
 *
 * @param expiresAtMillis {@link Cell#NEVER} if the value does not expire
 */
public record EditedValue(byte[] bytes, String type, long expiresAtMillis) {

    private static final String TEXT_TYPE = "text/plain; charset=utf-8";

    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");
    private static final Pattern AFTER_LINE = Pattern.compile("(?<=\n)|(?<=\r)(?!\n)");

    /**
     * Returns the value of a form; throws a {@link KeysException} if a field is not valid.
     *
     * @param base the value with which the editor began; null if there was none
     * @param file an uploaded file, which replaces the text
     */
    public static EditedValue of(
            ValueForm form, @Nullable StoredValue base, @Nullable Body file, long nowMillis) {
        String type = form.type();
        if (type.isEmpty()) {
            type = file == null ? TEXT_TYPE : file.contentType();
        }
        if (type.isEmpty() || !KeyLimits.isContentType(type)) {
            throw new KeysException(
                    "The type must have at most 255 characters of printable ASCII.");
        }
        byte[] bytes = file == null ? bytes(form.value(), base, type) : file.bytes();
        return new EditedValue(bytes, type, expiry(form, nowMillis));
    }

    private static byte[] bytes(@Nullable String typed, @Nullable StoredValue base, String type) {
        if (typed == null) {
            if (base == null) {
                throw new KeysException("The value is missing.");
            }
            return base.bytes();
        }
        String before = base == null ? null : base.text();
        String text = withLineEndsOf(before == null ? "" : before, typed);
        return base != null && text.equals(before) ? base.bytes() : encode(text, type);
    }

    /**
     * Restores the line ends, which a browser makes all the same. The lines before and after the
     * edit keep theirs, and the lines in between get the first one of the original.
     */
    private static String withLineEndsOf(String original, String typed) {
        String usual =
                LINE_END.matcher(original)
                        .results()
                        .map(end -> end.group())
                        .findFirst()
                        .orElse("\n");
        List<String> old = List.of(AFTER_LINE.split(original));
        List<String> lines = new ArrayList<>(List.of(AFTER_LINE.split(withEnds(typed, usual))));
        int common = Math.min(old.size(), lines.size());
        int head = 0;
        while (head < common && withEnds(old.get(head), usual).equals(lines.get(head))) {
            lines.set(head, old.get(head));
            head++;
        }
        for (int fromEnd = 1; fromEnd <= common - head; fromEnd++) {
            String line = old.get(old.size() - fromEnd);
            if (!withEnds(line, usual).equals(lines.get(lines.size() - fromEnd))) {
                break;
            }
            lines.set(lines.size() - fromEnd, line);
        }
        return String.join("", lines);
    }

    private static String withEnds(String text, String lineEnd) {
        return LINE_END.matcher(text).replaceAll(lineEnd);
    }

    private static byte[] encode(String text, String type) {
        Charset charset;
        try {
            charset = ValueTextDecoder.charsetOf(type);
        } catch (IllegalArgumentException e) {
            throw new KeysException("The charset in the type is unknown.");
        }
        if (!charset.canEncode() || !charset.newEncoder().canEncode(text)) {
            throw new KeysException(
                    "The text has characters that %s cannot store. Remove them, or change the charset in the type to utf-8."
                            .formatted(charset));
        }
        return text.getBytes(charset);
    }

    private static long expiry(ValueForm form, long nowMillis) {
        return switch (form.expiry()) {
            case ValueForm.NEVER -> Cell.NEVER;
            case ValueForm.KEEP -> {
                if (form.keptExpiryMillis() <= nowMillis) {
                    throw new KeysException("The time of expiry has passed. Choose another one.");
                }
                yield form.keptExpiryMillis();
            }
            case ValueForm.OTHER -> after(form.seconds(), nowMillis);
            default -> after(form.expiry(), nowMillis);
        };
    }

    private static long after(String typed, long nowMillis) {
        long seconds = typed.matches("\\d{1,18}") ? Long.parseLong(typed) : 0;
        if (seconds < 1 || seconds > KeyLimits.MAX_TTL_SECONDS) {
            throw new KeysException("The time until expiry must be from 1 second to ten years.");
        }
        return nowMillis + Duration.ofSeconds(seconds).toMillis();
    }

    /** Whether storing this value would change nothing. */
    public boolean isSameAs(StoredValue stored) {
        return hasContentOf(stored) && expiresAtMillis == stored.expiresAtMillis();
    }

    private boolean hasContentOf(StoredValue stored) {
        return Arrays.equals(bytes, stored.bytes()) && type.equals(stored.type());
    }

    /**
     * Says why a changed value is not valid JSON, if its type is JSON or if it replaces JSON of the
     * same type. Otherwise returns null.
     */
    public @Nullable String jsonProblem(@Nullable StoredValue base) {
        if (base != null && hasContentOf(base)) {
            return null;
        }
        String before = base != null && type.equals(base.type()) ? base.text() : null;
        if (!JsonText.isJsonType(type) && (before == null || !JsonText.isDocument(before))) {
            return null;
        }
        String text = ValueTextDecoder.decode(bytes, type);
        return text == null ? "This is not valid JSON: it is not text." : JsonText.problem(text);
    }
}
