package dev.minidynamo.web;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The tags in a header {@code If-Match} or {@code If-None-Match}. It recognises a tag of this
 * store, which is a version or a hash, even if a proxy has changed the {@code ETag} around it.
 *
 * <p>A proxy that compresses a response marks its tag, and many do not remove the mark from
 * requests. For the tag {@code 7-n1-3f}, nginx sends {@code W/"7-n1-3f"}, Apache {@code
 * "7-n1-3f-gzip"}, and Jetty {@code "7-n1-3f--gzip"}. So a tag counts wherever it stands between
 * characters that are neither letters nor digits. None of these marks contains a comma, so they do
 * not disturb the splitting of the header into tags.
 */
record EntityTags(List<String> sent) {

    private static final String ANY = "*";
    private static final String WEAK = "W/";

    /**
     * The forms of an empty tag, which is ignored. curl sends such a tag after a response without
     * an {@code ETag}.
     */
    private static final List<String> EMPTY = List.of("", "\"\"", WEAK + "\"\"");

    /** One element of the list. A comma between quotes belongs to its tag (RFC 9110, §8.8.3). */
    private static final Pattern ELEMENT = Pattern.compile("(?:[^,\"]++|\"[^\"]*+\"?+)++");

    /** Reads all lines of a header, and leaves out empty tags. */
    static EntityTags of(HttpFields headers, HttpHeader header) {
        if (!headers.contains(header)) {
            return new EntityTags(List.of());
        }
        return new EntityTags(
                headers.getValuesList(header).stream()
                        .flatMap(line -> ELEMENT.matcher(line).results())
                        .map(element -> element.group().strip())
                        .filter(tag -> !EMPTY.contains(tag))
                        .toList());
    }

    boolean isEmpty() {
        return sent.isEmpty();
    }

    boolean isAny() {
        return sent.equals(List.of(ANY));
    }

    /** Whether the header is {@code *}, or has a tag that stands for {@code tag}. */
    boolean includes(String tag) {
        return sent.stream().anyMatch(each -> standsFor(each, tag));
    }

    /** Like {@link #includes}, but ignores tags that are marked as weak (RFC 9110, §8.8.3.2). */
    boolean includesStrongly(String tag) {
        return sent.stream().anyMatch(each -> !each.startsWith(WEAK) && standsFor(each, tag));
    }

    private static boolean standsFor(String sent, String tag) {
        int start = sent.indexOf(tag);
        return sent.equals(ANY)
                || (start >= 0
                        && !sent.contains(",")
                        && isBoundary(sent, start - 1)
                        && isBoundary(sent, start + tag.length()));
    }

    private static boolean isBoundary(String text, int index) {
        return index < 0
                || index == text.length()
                || !Character.isLetterOrDigit(text.charAt(index));
    }
}
