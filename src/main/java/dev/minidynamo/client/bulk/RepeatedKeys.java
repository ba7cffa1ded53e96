package dev.minidynamo.client.bulk;

import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Counts the records whose key has already occurred in an earlier record. It remembers each key by
 * its 64-bit hash.
 */
public final class RepeatedKeys {

    /**
     * The maximum number of keys that are remembered; their hashes and line numbers take 24 MiB.
     * Later keys are compared with these keys, but are not remembered themselves.
     */
    public static final int MAX_KEYS = 1_500_000;

    private final boolean firstWins;

    /**
     * An open-addressing table, in which 0 marks a free place. A map of objects would take 90 MB.
     */
    private long[] hashes = new long[1024];

    private int[] lines = new int[hashes.length];
    private int size;
    private long count;

    /**
     * The line of the first record that is discarded in favour of another record with the same key.
     */
    private int firstLine = Integer.MAX_VALUE;

    private String firstKey = "";

    /**
     * The last key, as long as the keys are in ascending order, as in an export; otherwise null.
     * Ascending keys cannot repeat, even beyond {@link #MAX_KEYS}.
     */
    private byte @Nullable [] ascendedTo = {};

    /**
     * @param firstWins whether the first of several records with the same key is kept; otherwise
     *     the last one is kept
     */
    public RepeatedKeys(boolean firstWins) {
        this.firstWins = firstWins;
    }

    /** Notes the key of a record; returns false if an earlier record had it. */
    public boolean add(byte[] key, int line) {
        ascendedTo = ascendedTo != null && Arrays.compareUnsigned(ascendedTo, key) < 0 ? key : null;
        long hash = Bytes.hash(key, 0, key.length) | 1;
        int place = placeOf(hash);
        if (hashes[place] == hash) {
            count++;
            int loser = firstWins ? line : lines[place];
            if (loser < firstLine) {
                firstLine = loser;
                firstKey = ValueTextDecoder.truncate(Key.of(key).toString(), 100);
            }
            return false;
        }
        if (size < MAX_KEYS) {
            hashes[place] = hash;
            lines[place] = line;
            if (++size > hashes.length / 4 * 3) {
                grow();
            }
        }
        return true;
    }

    private int placeOf(long hash) {
        int place = (int) (hash >>> 32) & (hashes.length - 1);
        while (hashes[place] != 0 && hashes[place] != hash) {
            place = (place + 1) & (hashes.length - 1);
        }
        return place;
    }

    private void grow() {
        long[] oldHashes = hashes;
        int[] oldLines = lines;
        hashes = new long[2 * oldHashes.length];
        lines = new int[hashes.length];
        for (int i = 0; i < oldHashes.length; i++) {
            if (oldHashes[i] != 0) {
                int place = placeOf(oldHashes[i]);
                hashes[place] = oldHashes[i];
                lines[place] = oldLines[i];
            }
        }
    }

    public long count() {
        return count;
    }

    /** Returns the sentences about the repeated keys; none if there is nothing to say. */
    public List<String> summary() {
        List<String> sentences = new ArrayList<>();
        if (count > 0) {
            sentences.add(
                    "records that were %s one with the same key: %d, %s line %d, with the key %s."
                            .formatted(
                                    firstWins ? "skipped for an earlier" : "replaced by a later",
                                    count,
                                    count == 1 ? "at" : "the first at",
                                    firstLine,
                                    firstKey));
        }
        if (size == MAX_KEYS && ascendedTo == null) {
            sentences.add("only the first " + MAX_KEYS + " keys were looked for again.");
        }
        return sentences;
    }
}
