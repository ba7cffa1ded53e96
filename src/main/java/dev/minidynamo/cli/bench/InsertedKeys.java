package dev.minidynamo.cli.bench;

import java.util.HashSet;
import java.util.Set;

/**
 * Numbers the keys that workload D inserts. A key is offered to readers only after its insert has
 * been acknowledged, because an earlier read would report it as missing.
 */
final class InsertedKeys {

    /** At most one key for each client, because a client repeats an insert that has failed. */
    private final Set<Long> unacknowledged = new HashSet<>();

    private long next;

    InsertedKeys(long loadedKeys) {
        next = loadedKeys;
    }

    /** Returns the key for a new insert. */
    synchronized long reserve() {
        unacknowledged.add(next);
        return next++;
    }

    synchronized void acknowledge(long key) {
        unacknowledged.remove(key);
    }

    /** Returns a key that has been written. Rank 0 stands for the newest key. */
    synchronized long recent(long rank) {
        long key = Math.max(0, next - 1 - rank);
        while (unacknowledged.contains(key)) {
            key--;
        }
        return key;
    }
}
