package dev.minidynamo.api;

import java.time.Duration;
import java.util.List;

/**
 * {@code /debug/verify}: whether the owners of every key have equal copies.
 *
 * @param equal whether no key differs and nothing is {@code missing}
 * @param copiesPerKey the cluster's N
 * @param keys the number of keys with a value; exact only if the copies are equal
 * @param differences at most {@link #MAX_DIFFERENCES} keys, in key order
 * @param more whether the comparison has stopped at that limit, so that more keys may differ
 * @param missing a sentence for each reason why the copies cannot be confirmed as equal
 */
public record VerifyReport(
        boolean equal,
        int copiesPerKey,
        long keys,
        List<Difference> differences,
        boolean more,
        List<String> missing) {

    /** The number of keys at which a comparison stops. They fit on one screen. */
    public static final int MAX_DIFFERENCES = 20;

    /**
     * The time after which a member gives up its comparison, so that its request gets an answer.
     */
    public static final Duration MAX_DURATION = Duration.ofSeconds(30);

    /** The most verifications at one node. Each holds a thread of the web server while it waits. */
    public static final int MAX_RUNNING = 4;

    /** A key whose owners disagree, and the copies of these owners. */
    public record Difference(String key, String keyEncoded, List<KeyCopy> copies) {

        Difference withoutValues() {
            return new Difference(
                    key, keyEncoded, copies.stream().map(KeyCopy::withoutValues).toList());
        }
    }

    /**
     * {@code /internal/verify}: one member's part of the report. It covers the keys for which this
     * member has a value.
     */
    public record Part(List<Difference> differences, List<String> missing) {

        public Part withoutValues() {
            return new Part(differences.stream().map(Difference::withoutValues).toList(), missing);
        }
    }

    public VerifyReport {
        // Also throws if the JSON is of another kind.
        differences = List.copyOf(differences);
        missing = List.copyOf(missing);
    }

    /** Returns this report for a client that may not read values. */
    public VerifyReport withoutValues() {
        List<Difference> withheld = differences.stream().map(Difference::withoutValues).toList();
        return new VerifyReport(equal, copiesPerKey, keys, withheld, more, missing);
    }
}
