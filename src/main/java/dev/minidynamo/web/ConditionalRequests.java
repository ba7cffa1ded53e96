package dev.minidynamo.web;

import dev.minidynamo.store.extensions.conditions.WriteCondition;

import org.eclipse.jetty.http.HttpDateTime;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Evaluates the conditions of a request (RFC 9110, §13), and refuses headers that writes do not
 * support. {@code Range} is ignored, as the RFC allows.
 */
public final class ConditionalRequests {

    private static final List<HttpHeader> WRITE_CONDITIONS =
            List.of(HttpHeader.IF_MATCH, HttpHeader.IF_NONE_MATCH, HttpHeader.IF_UNMODIFIED_SINCE);

    private static final long SECOND_MILLIS = 1_000;

    private ConditionalRequests() {}

    /** Returns the status for a read that found a value: 200, 304 or 412. */
    public static int statusOfRead(HttpFields headers, String tag, long writtenMillis) {
        if (headers.contains(HttpHeader.IF_MATCH)) {
            if (expectsOtherTag(headers, tag)) {
                return 412;
            }
        } else if (startOfSecond(writtenMillis)
                > date(headers, HttpHeader.IF_UNMODIFIED_SINCE, Long.MAX_VALUE)) {
            return 412;
        }
        EntityTags known = knownTags(headers);
        boolean unchanged =
                !known.isEmpty()
                        ? known.includes(tag)
                        : startOfSecond(writtenMillis) + SECOND_MILLIS
                                <= date(headers, HttpHeader.IF_MODIFIED_SINCE, -1);
        return unchanged ? 304 : 200;
    }

    /**
     * Returns the {@code Last-Modified} date of a value, in whole seconds. Clients send it back to
     * ask whether the value has changed.
     *
     * <p>Two versions can be written within the same second. So at first, the date of a value is
     * the time of its write, rounded down. If a client sends this date, the answer is always that
     * the value has changed. Once the second has passed on every clock, the date is the end of that
     * second instead. Only this date can get the answer "not changed". For example, a value written
     * at second 10.3 has the date 10 until second 12, and the date 11 from then on.
     */
    public static long lastModifiedMillis(long writtenMillis, long nowMillis) {
        long end = startOfSecond(writtenMillis) + SECOND_MILLIS;
        return end + SECOND_MILLIS <= nowMillis
                ? end
                : Math.min(end - SECOND_MILLIS, startOfSecond(nowMillis));
    }

    /**
     * Whether a read has an {@code If-Match} header that does not match the tag of its value or
     * page.
     */
    public static boolean expectsOtherTag(HttpFields headers, String tag) {
        return headers.contains(HttpHeader.IF_MATCH)
                && !EntityTags.of(headers, HttpHeader.IF_MATCH).includesStrongly(tag);
    }

    /** Whether {@code If-None-Match} names the tag of a list or of several values. */
    public static boolean isNotModified(HttpFields headers, String tag) {
        return knownTags(headers).includes(tag);
    }

    private static EntityTags knownTags(HttpFields headers) {
        return EntityTags.of(headers, HttpHeader.IF_NONE_MATCH);
    }

    /**
     * Returns a predicate that says whether the client already has the answer with a given tag. The
     * tag null stands for the answer 404.
     */
    public static Predicate<@Nullable String> knownAnswers(HttpFields headers) {
        EntityTags known = knownTags(headers);
        if (!known.isEmpty()) {
            return tag -> tag != null && known.includes(tag) && !expectsOtherTag(headers, tag);
        }
        boolean unconditional =
                Stream.of(
                                HttpHeader.IF_MATCH,
                                HttpHeader.IF_MODIFIED_SINCE,
                                HttpHeader.IF_UNMODIFIED_SINCE)
                        .noneMatch(headers::contains);
        return tag -> tag == null && unconditional;
    }

    /**
     * Whether a client that sends a date and no tag has seen the current {@code Last-Modified} date
     * of a value. While that date is not final (see {@link #lastModifiedMillis}), the client may
     * have missed another write in the same second. In that case the date advances within two
     * seconds, which ends the client's long poll.
     */
    public static boolean knowsDate(HttpFields headers, long writtenMillis, long nowMillis) {
        return knownTags(headers).isEmpty()
                && lastModifiedMillis(writtenMillis, nowMillis)
                        <= date(headers, HttpHeader.IF_MODIFIED_SINCE, -1);
    }

    private static long startOfSecond(long millis) {
        return millis / SECOND_MILLIS * SECOND_MILLIS;
    }

    /** Returns the date in a header, or {@code fallback} if there is not exactly one valid date. */
    private static long date(HttpFields headers, HttpHeader header, long fallback) {
        List<String> dates = headers.getValuesList(header);
        long date = dates.size() == 1 ? HttpDateTime.parseToEpoch(dates.getFirst()) : -1;
        return date < 0 ? fallback : date;
    }

    /**
     * Returns the condition of a write, or null if it has none. Unlike RFC 9110, it accepts a weak
     * tag. A proxy that compresses responses marks every tag as weak, but the tag still names one
     * version.
     */
    public static @Nullable WriteCondition conditionOfWrite(HttpFields headers) {
        boolean expectsValue = headers.contains(HttpHeader.IF_MATCH);
        // If the request has If-Match, If-Unmodified-Since is ignored (RFC 9110, §13.1.4).
        if (!expectsValue && headers.contains(HttpHeader.IF_UNMODIFIED_SINCE)) {
            throw ProblemException.badRequest(
                    "a write cannot have a date as its condition (If-Unmodified-Since), because a"
                            + " key can change twice in one second; send the ETag of the value in"
                            + " If-Match");
        }
        if (headers.contains(HttpHeader.IF_NONE_MATCH)) {
            if (expectsValue) {
                throw ProblemException.badRequest(
                        "If-Match and If-None-Match exclude each other in a write; leave out one of"
                                + " them");
            }
            if (!knownTags(headers).isAny()) {
                throw ProblemException.badRequest(
                        "in a write, If-None-Match must be *, which expects a key without a value;"
                                + " to expect a certain value, send its ETag in If-Match");
            }
            return WriteCondition.ABSENT;
        }
        if (!expectsValue) {
            return null;
        }
        EntityTags expected = EntityTags.of(headers, HttpHeader.IF_MATCH);
        if (expected.isEmpty()) {
            throw ProblemException.badRequest(
                    "If-Match is empty; send the ETag of the value that you have read, or"
                            + " If-None-Match: * if the key had no value");
        }
        return current -> current != null && expected.includes(current.toString());
    }

    public static void refuseConditionsOfBatch(HttpFields headers) {
        for (HttpHeader name : WRITE_CONDITIONS) {
            if (headers.contains(name)) {
                throw ProblemException.badRequest(
                        "a batch cannot have a condition ("
                                + name
                                + "); send each conditional write as a PUT or DELETE of its own");
            }
        }
    }

    /**
     * Refuses headers of a write that are not supported. Ignoring them would break the client's
     * expectation or store a different value.
     */
    public static void refuseUnsupportedHeaders(HttpFields headers) {
        if (headers.contains(HttpHeader.CONTENT_RANGE)) {
            throw ProblemException.badRequest(
                    "partial writes are not supported (Content-Range); send the whole value");
        }
        String coding = headers.get(HttpHeader.CONTENT_ENCODING);
        if (coding != null && !coding.equalsIgnoreCase("identity")) {
            throw new ProblemException(
                            415,
                            ("values with a content encoding are not supported (Content-Encoding:"
                                 + " %s); send the value unencoded, or declare the format in"
                                 + " Content-Type")
                                    .formatted(ProblemException.excerpt(coding)))
                    .header("Accept-Encoding", "identity");
        }
    }
}
