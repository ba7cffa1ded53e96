package dev.minidynamo.api;

import java.util.concurrent.TimeUnit;

/** The limits of the API for keys, which nodes enforce and clients respect. */
public final class KeyLimits {

    /**
     * The longest time to live, ten years. A larger number is probably a date, or a time in
     * milliseconds.
     */
    public static final long MAX_TTL_SECONDS = TimeUnit.DAYS.toSeconds(10 * 365);

    /** The largest value that a node can be configured to accept. */
    public static final int MAX_VALUE_BYTES = 7 << 20;

    /**
     * The maximum number of keys in a page of a list. It limits the size of the replicas' answers,
     * which the event loop has to merge.
     */
    public static final int MAX_PAGE_KEYS = 10_000;

    /** The maximum number of lines in a batch. It limits the memory for the results. */
    public static final int MAX_BATCH_LINES = 10_000;

    /** The maximum size of a batch. A value of 1 MiB fits into a batch even as Base64. */
    public static final int MAX_BATCH_BYTES = 4 << 20;

    /**
     * The maximum length of a content type. It is small, because the content type is stored with
     * every copy of the value.
     */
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
