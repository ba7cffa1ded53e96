package dev.minidynamo.client;

/**
 * What a client has learned about its link to the cluster. It gives the size of the next batch, and
 * the time until the next deadline.
 *
 * <p>Example: 450 KB take 14 s, and come too late. The link carries 32 KB a second, so the next
 * batches have 96 KB, and a single value of 450 KB gets 28 s.
 *
 * @param bytesPerSecond includes the time that the nodes take
 * @param minAllowedMillis the time until the deadline of a small write
 * @param windowBytes limits batches after a missing answer, whose cause may be their size
 * @param maxBytes limits batches after a proxy has refused one
 */
public record LinkEstimate(
        long bytesPerSecond, long minAllowedMillis, long windowBytes, long maxBytes) {

    /**
     * The usual time until the deadline of a write. With the two seconds that its replicas may then
     * take, this is less than the five seconds that proxies often wait.
     */
    static final long WRITE_MILLIS = 2_500;

    /** A node waits a minute for a body. */
    private static final long MAX_ALLOWED_MILLIS = 60_000 + WRITE_MILLIS;

    /**
     * Longer than a node waits for its replicas, so that slow replicas do not keep batches small.
     */
    private static final long SECONDS_PER_BATCH = 3;

    /** If a request takes longer than at this rate, the cause is not its size. */
    private static final long MIN_BYTES_PER_SECOND = 1_000;

    private static final long UNLIMITED = Integer.MAX_VALUE;

    static final LinkEstimate FAST =
            new LinkEstimate(UNLIMITED, WRITE_MILLIS, UNLIMITED, UNLIMITED);

    /**
     * Whether a batch takes one more line. The last may exceed the rate, so that batches can grow.
     */
    public boolean hasRoom(long batchBytes, long lineBytes) {
        return Math.max(batchBytes, lineBytes) <= bytesPerSecond * SECONDS_PER_BATCH
                && batchBytes + lineBytes <= Math.min(windowBytes, maxBytes);
    }

    /** Returns the time until the deadline of a write, which is twice what it should need. */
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
            // The upload may have been far from its end.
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
