package dev.minidynamo.api;

import java.util.concurrent.TimeUnit;

/** The limits of the API for keys, which nodes enforce and clients respect. */
public final class KeyLimits {

    /** Ten years; a larger number is probably a date, or a time in milliseconds. */
    public static final long MAX_TTL_SECONDS = TimeUnit.DAYS.toSeconds(10 * 365);

    /** The largest value that a node can be configured to accept. */
    public static final int MAX_VALUE_BYTES = 7 << 20;

    /** Bounds the answers of the replicas, which the event loop merges. */
    public static final int MAX_PAGE_KEYS = 10_000;

    /** Bounds the memory for the results of one batch. */
    public static final int MAX_BATCH_LINES = 10_000;

    /** The size of a batch; a value of 1 MiB fits also as Base64. */
    public static final int MAX_BATCH_BYTES = 4 << 20;

    /** The limit is small, because the content type is stored with every copy of the value. */
    public static final int MAX_CONTENT_TYPE_CHARS = 255;

    /** The longest {@code wait} of a read. Proxies and browsers allow a request about this long. */
    public static final int MAX_WAIT_SECONDS = 60;

    /** How long a batch or a long list may wait for a thread before it is refused. */
    public static final long MAX_QUEUE_MILLIS = 5_000;

    private KeyLimits() {}

    /** Whether a content type has at most 255 characters of printable ASCII. */
    public static boolean isContentType(String type) {
        return type.length() <= MAX_CONTENT_TYPE_CHARS
                && type.chars().allMatch(c -> c >= ' ' && c <= '~');
    }
}
