package dev.minidynamo.client.files;

import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.Key;

/** Counts the records whose key an earlier record had. It remembers each key by its 64-bit hash. */
public final class RepeatedKeys {

    /** The hashes of this many keys take 16 MiB. Later keys are only compared with them. */
    static final int MAX_KEYS = 1_500_000;

    /**
     * An open-addressing table, in which 0 marks a free place. A set of objects would take 90 MB.
     */
    private long[] hashes = new long[1024];

    private int size;
    private long count;
    private String first = "";

    void add(byte[] key) {
        long hash = Bytes.hash(key, 0, key.length) | 1;
        int place = placeOf(hash, hashes);
        if (hashes[place] == hash) {
            first = count++ == 0 ? ValueTextDecoder.truncate(Key.of(key).toString(), 100) : first;
        } else if (size < MAX_KEYS) {
            hashes[place] = hash;
            if (++size > hashes.length / 4 * 3) {
                grow();
            }
        }
    }

    private static int placeOf(long hash, long[] table) {
        int place = (int) (hash >>> 32) & (table.length - 1);
        while (table[place] != 0 && table[place] != hash) {
            place = (place + 1) & (table.length - 1);
        }
        return place;
    }

    private void grow() {
        long[] larger = new long[2 * hashes.length];
        for (long hash : hashes) {
            larger[placeOf(hash, larger)] = hash;
        }
        hashes = larger;
    }

    public long count() {
        return count;
    }

    /** Returns a sentence about the repeated keys, or an empty text if there is nothing to say. */
    public String summary(boolean firstWins) {
        String limit =
                size < MAX_KEYS
                        ? ""
                        : " Only the first " + MAX_KEYS + " keys were looked for again.";
        if (count == 0) {
            return limit.strip();
        }
        return "records that repeat an earlier key: %d, such as %s. The %s record of a key counts.%s"
                .formatted(count, first, firstWins ? "first" : "last", limit);
    }
}
