package dev.minidynamo.api;

import dev.minidynamo.store.model.Key;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Shows a key so that blanks and invisible characters can be seen. Different keys get different
 * texts, because {@link Key#toString} escapes the backslashes of the key itself.
 */
public final class VisibleKeyText {

    /**
     * Characters without a shape of their own: separators other than the space, format characters,
     * unassigned and private ones, and the letters and marks that Unicode calls ignorable. The sign
     * ␣ is included too, so that in the result it always stands for a space.
     */
    private static final Pattern INVISIBLE =
            Pattern.compile(
                    "[[\\p{Z}\\p{C}&&[^ ]]\\u034F\\u115F\\u1160\\u17B4\\u17B5\\u180B-\\u180F\\u2423"
                            + "\\u2800\\u3164\\uFE00-\\uFE0F\\uFFA0\\uFFFC\\x{E0100}-\\x{E01EF}]");

    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");

    /**
     * Matches a space at either end of a key, or next to another space. A single space between two
     * words is visible as it is.
     */
    private static final Pattern HIDDEN_SPACE = Pattern.compile("(?<![^ ]) | (?![^ ])");

    private VisibleKeyText() {}

    /**
     * Returns the key's text. A space at either end or beside another one becomes ␣, and an
     * invisible character becomes its number, such as <code>&#92;u{200B}</code>. A text that is not
     * in Unicode's composed form (NFC) would look like the composed one, so all of its characters
     * outside ASCII become numbers.
     */
    public static String of(Key key) {
        String text = key.toString();
        Pattern escaped =
                Normalizer.isNormalized(text, Normalizer.Form.NFC) ? INVISIBLE : NOT_ASCII;
        String numbered =
                escaped.matcher(text).replaceAll(found -> number(found.group().codePointAt(0)));
        return HIDDEN_SPACE.matcher(numbered).replaceAll("␣");
    }

    /**
     * Returns the escaped form of a character, as a replacement for {@code replaceAll}. In such a
     * replacement, the backslash has to be doubled.
     */
    private static String number(int codePoint) {
        return "\\\\u{" + Integer.toHexString(codePoint).toUpperCase(Locale.ROOT) + "}";
    }
}
