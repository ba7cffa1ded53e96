package dev.minidynamo.client;

/**
 * What a client has learned about its link to the cluster. It gives the size of the next batch, and
 * the time until the next deadline.
 *
 * <p>Example: a batch of 450 KB takes 14 s, and misses its deadline. So the link carries 32 KB a
 * second. The next batches then have 96 KB, which should take 3 s, and a single value of 450 KB
 * gets a deadline of 28 s.
 *
 * @param bytesPerSecond the measured rate, which includes the time that the nodes take
 * @param minAllowedMillis the time until the deadline of a small write
 * @param windowBytes limits the size of batches after a batch got no answer, because its size may
 *     have been the cause
 * @param maxBytes limits the size of batches after a proxy has refused a batch as too large
 */
public record LinkEstimate(
        long bytesPerSecond, long minAllowedMillis, long windowBytes, long maxBytes) {

    /**
     * The usual time until the deadline of a write. With the two seconds that its replicas may then
     * take, this is less than the five seconds that proxies often wait.
     */
    static final long WRITE_MILLIS = 2_500;

    /**
     * The longest time until the deadline of a write. More time would be useless, because a node
     * waits only a minute for the body of a request.
     */
    private static final long MAX_ALLOWED_MILLIS = 60_000 + WRITE_MILLIS;

    /**
     * The time that one batch should take. It is longer than a node waits for its replicas, so that
     * slow replicas do not keep batches small.
     */
    private static final long SECONDS_PER_BATCH = 3;

    /** The lowest rate that is assumed. If a request is even slower, its size is not the cause. */
    private static final long MIN_BYTES_PER_SECOND = 1_000;

    private static final long UNLIMITED = Integer.MAX_VALUE;

    static final LinkEstimate FAST =
            new LinkEstimate(UNLIMITED, WRITE_MILLIS, UNLIMITED, UNLIMITED);

    /**
     * Whether a batch has room for one more line. With its last line, a batch may exceed the size
     * that the measured rate allows, so that batches can grow.
     */
    public boolean hasRoom(long batchBytes, long lineBytes) {
        return Math.max(batchBytes, lineBytes) <= bytesPerSecond * SECONDS_PER_BATCH
                && batchBytes + lineBytes <= Math.min(windowBytes, maxBytes);
    }

    /**
     * Returns the time until the deadline of a write: twice the time that the write should take.
     */
    long allowedMillis(long bytes) {
        return Math.max(
                minAllowedMillis, Math.min(2_000 * bytes / bytesPerSecond, MAX_ALLOWED_MILLIS));
    }

    LinkEstimate after(Attempt attempt, long timeoutMillis) {
        Attempt.Timing timing = attempt.timing();
        long rate = 1_000 * timing.bytes() / Math.max(1, timing.tookMillis());
        long widened = Math.min(windowBytes * 3 / 2 + 2, UNLIMITED);
        return switch (attempt.result()) {
            case ANSWERED ->
                    timing.equals(Attempt.Timing.NONE)
                            ? this
                            : new LinkEstimate(
                                    Math.max(bytesPerSecond, rate),
                                    Math.clamp(
                                            2 * timing.tookMillis(),
                                            WRITE_MILLIS,
                                            minAllowedMillis),
                                    widened,
                                    maxBytes);
            case PARTLY_DONE ->
                    new LinkEstimate(
                            lowered(timing, rate / 2), minAllowedMillis, widened, maxBytes);
            case LATE ->
                    new LinkEstimate(
                            lowered(timing, rate),
                            Math.min(
                                    2 * timing.allowedMillis(),
                                    Math.max(timeoutMillis, 2 * WRITE_MILLIS)),
                            windowBytes,
                            maxBytes);
            // The real rate may be much lower, because the upload may have been far from complete.
            case UNANSWERED ->
                    new LinkEstimate(
                            lowered(timing, rate / 4),
                            minAllowedMillis,
                            timing.bytes() / 4,
                            maxBytes);
            case TOO_LARGE ->
                    new LinkEstimate(
                            bytesPerSecond, minAllowedMillis, windowBytes, timing.bytes() / 2);
            case UNAVAILABLE, UNREACHABLE -> this;
        };
    }

    private long lowered(Attempt.Timing timing, long rate) {
        boolean largeEnoughToMeasure = timing.bytes() > MIN_BYTES_PER_SECOND * SECONDS_PER_BATCH;
        return largeEnoughToMeasure
                ? Math.clamp(rate, MIN_BYTES_PER_SECOND, bytesPerSecond)
                : bytesPerSecond;
    }
}
