package dev.minidynamo.store.model;

import org.jspecify.annotations.Nullable;

/**
 * The limits of a key that keeps {@link Siblings} (P14).
 *
 * @param maxValues the number of values at which a key is full
 * @param maxBytes the total size of the values at which a key is full
 * @param maxVectorEntries the maximum length of a stored version vector. Pruning keeps vectors far
 *     below it, unless a node is down for a long time
 * @param maxContextChars the maximum length of the context that a client gets
 * @param maxCachedChains how many chains of writes a coordinator remembers, of all keys together
 */
public record SiblingLimits(
        int maxValues,
        int maxBytes,
        int maxVectorEntries,
        int maxContextChars,
        int maxCachedChains) {

    /**
     * The default limits. With them, a context fits into the 4 KB that nginx has for headers, and
     * the chains that a coordinator remembers take about 10 MB.
     */
    public static final SiblingLimits DEFAULT =
            new SiblingLimits(100, 1 << 20, 10_000, 3_000, 50_000);

    /** Whether so many values of this total size fit into one key. */
    public boolean allow(int values, long bytes) {
        return values <= maxValues && bytes <= maxBytes;
    }

    /**
     * Returns the siblings unchanged if they fit. Otherwise, the latest of equal values replaces
     * the earlier ones, so that equal values do not fill a key.
     */
    public Siblings makeRoom(Siblings copy) {
        return allow(copy.values().size(), copy.valueBytes()) ? copy : copy.withoutDuplicates();
    }

    /**
     * Returns the reason to refuse a client's write that turns one copy into another; null if the
     * write is accepted. A write that makes a copy smaller is accepted, so that clients can merge
     * the values.
     */
    public @Nullable String refusal(Siblings before, Siblings after) {
        if (outgrows(maxValues, before.values().size(), after.values().size())
                || outgrows(maxBytes, before.valueBytes(), after.valueBytes())) {
            return after.values().size() == 1
                    ? "a value of this key has at most " + maxBytes + " bytes"
                    : "the key has "
                            + before.values().size()
                            + " values of together "
                            + before.valueBytes()
                            + " bytes that nobody has merged; read and merge them first, and write"
                            + " the result with the Dynamo-Context of that read";
        }
        return outgrows(maxVectorEntries, before.seen().size(), after.seen().size())
                ? "the version vector of the key has reached its limit of "
                        + maxVectorEntries
                        + " entries; it is shortened while all nodes are up, so start or remove the"
                        + " nodes that are down"
                : null;
    }

    private static boolean outgrows(int limit, int before, int after) {
        return after > limit && after > before;
    }
}
