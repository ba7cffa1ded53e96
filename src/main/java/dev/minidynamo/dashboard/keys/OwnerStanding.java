package dev.minidynamo.dashboard.keys;

import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * How the copies of one owner compare with those of the other owners of the same keys, as far as
 * their counts show it. That a node is behind does not make these copies old, because its missed
 * writes may be of other keys. In a split, every node is behind.
 *
 * @param old whether some of its copies lack the last write
 * @param oldKeys how many are known to lack it
 * @param disputed whether the copies differ, and the counts do not show which are newer
 */
record OwnerStanding(boolean old, long oldKeys, boolean disputed) {

    private static final OwnerStanding NOT_OLD = new OwnerStanding(false, 0, false);
    private static final OwnerStanding SOME_OLD = new OwnerStanding(true, 0, false);
    private static final OwnerStanding DISPUTED = new OwnerStanding(false, 0, true);

    /**
     * @param behind whether this owner is known to have missed writes of any keys
     * @param all the tallies of all owners that have counted, including this one
     * @param complete those of the owners that are not behind
     */
    static OwnerStanding of(Tally own, boolean behind, List<Tally> all, List<Tally> complete) {
        if (all.stream().anyMatch(tally -> tally.keys() > 0 && tally.cellHash() == 0)) {
            return NOT_OLD; // an older release does not say enough about its copies
        }
        Tally best =
                Collections.max(
                        complete.isEmpty() ? all : complete,
                        Comparator.comparingLong(Tally::recent));
        long oldKeys = behind ? oldKeys(own, best) : 0;
        if (oldKeys > 0 || all.stream().anyMatch(other -> hasLaterWrite(other, own))) {
            return new OwnerStanding(true, oldKeys, false);
        }
        if (!behind || all.stream().allMatch(other -> includes(own, other))) {
            return NOT_OLD;
        }
        if (complete.isEmpty()) {
            return own.recent() < best.recent() ? NOT_OLD : DISPUTED; // the first lacks whole keys
        }
        if (own.keyHash() != best.keyHash() || own.cellHash() == best.cellHash()) {
            return NOT_OLD;
        }
        return hasLaterWrite(own, best) ? DISPUTED : SOME_OLD;
    }

    /**
     * Example: n1 has 100 keys, and 60 of them were written since n2 left. n2 has 90 keys, and 20
     * that are as recent. So it lacks 40 writes: 10 keys are missing, and 30 are old.
     */
    private static long oldKeys(Tally own, Tally best) {
        long missing = Math.max(0, best.keys() - own.keys());
        return Math.clamp(best.recent() - own.recent() - missing, 0, own.keys());
    }

    /** Whether two owners have the same keys, and the first has a later write of one of them. */
    private static boolean hasLaterWrite(Tally one, Tally other) {
        return one.keyHash() == other.keyHash() && one.newestMillis() > other.newestMillis();
    }

    /** Whether the counts show no write of the second owner that the first one may lack. */
    private static boolean includes(Tally one, Tally other) {
        return one.cellHash() == other.cellHash()
                || (one.keys() == 1 && hasLaterWrite(one, other))
                || (one.recent() > 0 && other.recent() == 0);
    }
}
