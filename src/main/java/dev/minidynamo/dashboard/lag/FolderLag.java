package dev.minidynamo.dashboard.lag;

import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * What one node has of the keys of a folder, as the counts of all nodes show it.
 *
 * @param owned how many of the keys it owns
 * @param old whether any of its copies lacks the last write
 * @param oldKeys how many are known to lack it
 * @param foreign how many of its copies belong to other nodes
 * @param disputed whether its copies differ from another owner's, and the counts do not show which
 *     are newer
 * @param pending whether its count differs only because writes are under way
 */
public record FolderLag(
        long keys,
        long owned,
        boolean old,
        long oldKeys,
        long foreign,
        boolean disputed,
        boolean pending) {

    public static final FolderLag NONE = new FolderLag(0, 0, false);

    /** Of the keys that a node owns, how many were written since it stopped. */
    public record Missed(long keys, long owned) {}

    public FolderLag(long keys, long owned, boolean old) {
        this(keys, owned, old, 0, 0, false, false);
    }

    /** Describes the copies of keys that the node does not own. */
    public static FolderLag ofForeign(Tally own) {
        return new FolderLag(own.keys(), 0, false, 0, own.keys(), false, false);
    }

    /** Describes a single key; {@code own} is null if the node has no copy of it. */
    public static FolderLag ofKey(@Nullable Tally own, boolean owner, Tally newest) {
        return new FolderLag(
                own == null ? 0 : 1,
                owner ? 1 : 0,
                own != null && own.newestMillis() < newest.newestMillis());
    }

    /**
     * Compares one owner with the other owners of the same keys. That a node is behind does not
     * make these copies old, because its missed writes may be of other keys. In a split, every node
     * is behind.
     *
     * @param owned the number of these keys
     * @param behind see {@link NodeLag#behind}
     * @param all the tallies of all owners that have counted, including this one
     * @param complete the tallies of the owners that are not behind
     */
    public static FolderLag ofOwner(
            Tally own, long owned, boolean behind, List<Tally> all, List<Tally> complete) {
        FolderLag notOld = new FolderLag(own.keys(), owned, false);
        if (all.stream().anyMatch(tally -> tally.keys() > 0 && tally.cellHash() == 0)) {
            return notOld; // an older release does not say enough about its copies
        }
        Tally best =
                Collections.max(
                        complete.isEmpty() ? all : complete,
                        Comparator.comparingLong(Tally::recent));
        long oldKeys = behind ? countOldKeys(own, best) : 0;
        if (oldKeys > 0 || all.stream().anyMatch(other -> hasLaterWrite(other, own))) {
            return new FolderLag(own.keys(), owned, true, oldKeys, 0, false, false);
        }
        if (!behind || all.stream().allMatch(other -> includes(own, other))) {
            return notOld;
        }
        FolderLag disputed = new FolderLag(own.keys(), own.keys(), false, 0, 0, true, false);
        if (complete.isEmpty()) {
            return own.recent() < best.recent() ? notOld : disputed; // the first lacks whole keys
        }
        if (own.keyHash() != best.keyHash() || own.cellHash() == best.cellHash()) {
            return notOld;
        }
        return hasLaterWrite(own, best) ? disputed : new FolderLag(own.keys(), owned, true);
    }

    /**
     * Example: n1 has 100 keys, and 60 of them were written since n2 left. n2 has 90 keys, and 20
     * that are as recent. So it lacks 40 writes: 10 keys are missing, and 30 are old.
     */
    private static long countOldKeys(Tally own, Tally best) {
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

    /** Adds the lag of the same node for other keys. */
    public FolderLag plus(FolderLag other) {
        return new FolderLag(
                keys + other.keys,
                owned + other.owned,
                old || other.old,
                oldKeys + other.oldKeys,
                foreign + other.foreign,
                disputed || other.disputed,
                pending || other.pending);
    }

    public FolderLag asPending() {
        return new FolderLag(keys, keys - foreign, false, 0, foreign, false, true);
    }

    /** Whether the node lacks writes or deletes. Copies that it has to hand over are no fault. */
    public boolean differs() {
        return old || disputed || current() != owned;
    }

    /** Returns the length of the bar: the keys that the node owns, and has up to date. */
    public long current() {
        return keys - oldKeys - foreign;
    }

    /** There is no bar if an unknown number of copies is old, and no full bar in a dispute. */
    public boolean hasBar() {
        return owned > 0 && (!old || oldKeys > 0) && (!disputed || current() < owned);
    }

    /** Returns the length of a bar that is not full, such as "57 %"; otherwise empty. */
    public String percent() {
        return hasBar() && current() < owned ? 100 * current() / owned + " %" : "";
    }
}
