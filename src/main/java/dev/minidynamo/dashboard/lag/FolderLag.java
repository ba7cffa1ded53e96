package dev.minidynamo.dashboard.lag;

import dev.minidynamo.api.NodeLag;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one node has of the keys of a folder, as the counts of all nodes show it.
 *
 * @param owned how many of the keys it owns
 * @param oldKeys how many of its copies are known to lack the last write
 * @param foreign how many of its copies belong to other nodes
 */
public record FolderLag(long keys, long owned, long oldKeys, long foreign, Set<Finding> findings) {

    /** What the counts show about a node besides the numbers. */
    public enum Finding {
        /** One of its copies lacks the last write. */
        OLD,
        /** Its copies differ from another owner's, and the counts do not show which are newer. */
        DISPUTED,
        /** Its count differs only because writes are under way. */
        PENDING
    }

    public static final FolderLag NONE = notOld(0, 0);

    /**
     * The writes that a stopped node has missed: of the {@code owned} keys that it owns, {@code
     * keys} were written since it stopped.
     */
    public record Missed(long keys, long owned) {}

    /** Describes a node that may lack keys, but whose copies are not known to be old. */
    public static FolderLag notOld(long keys, long owned) {
        return new FolderLag(keys, owned, 0, 0, Set.of());
    }

    /** Describes a node with old copies; {@code oldKeys} is 0 if their number is unknown. */
    public static FolderLag withOldCopies(long keys, long owned, long oldKeys) {
        return new FolderLag(keys, owned, oldKeys, 0, Set.of(Finding.OLD));
    }

    private static FolderLag inDispute(long keys) {
        return new FolderLag(keys, keys, 0, 0, Set.of(Finding.DISPUTED));
    }

    /** Describes the copies of keys that the node does not own. */
    public static FolderLag ofForeign(Tally own) {
        return new FolderLag(own.keys(), 0, 0, own.keys(), Set.of());
    }

    /** Describes a single key; {@code own} is null if the node has no copy of it. */
    public static FolderLag ofKey(@Nullable Tally own, boolean owner, Tally newest) {
        int owned = owner ? 1 : 0;
        if (own == null) {
            return notOld(0, owned);
        }
        return own.newestMillis() < newest.newestMillis()
                ? withOldCopies(1, owned, 0)
                : notOld(1, owned);
    }

    /**
     * Compares one owner with the other owners of the same keys. An owner's copies are not marked
     * as old merely because it is behind, since the writes that it has missed may belong to other
     * keys. In a split, for example, every node is behind.
     *
     * @param owned the number of these keys
     * @param behind see {@link NodeLag#behind}
     * @param all the tallies of all owners that have counted, including this one
     * @param complete the tallies of the owners that are not behind
     */
    public static FolderLag ofOwner(
            Tally own, long owned, boolean behind, List<Tally> all, List<Tally> complete) {
        FolderLag notOld = notOld(own.keys(), owned);
        Tally best =
                Collections.max(
                        complete.isEmpty() ? all : complete,
                        Comparator.comparingLong(Tally::recent));
        long oldKeys = behind ? countOldKeys(own, best) : 0;
        if (oldKeys > 0 || all.stream().anyMatch(other -> hasLaterWrite(other, own))) {
            return withOldCopies(own.keys(), owned, oldKeys);
        }
        if (!behind || all.stream().allMatch(other -> includes(own, other))) {
            return notOld;
        }
        FolderLag disputed = inDispute(own.keys());
        if (complete.isEmpty()) {
            // All owners are behind. If this one has fewer recent writes, the difference is
            // explained by keys that it lacks entirely. Otherwise the counts do not show whose
            // copies are newer.
            return own.recent() < best.recent() ? notOld : disputed;
        }
        if (own.keyHash() != best.keyHash() || own.cellHash() == best.cellHash()) {
            return notOld;
        }
        return hasLaterWrite(own, best) ? disputed : withOldCopies(own.keys(), owned, 0);
    }

    /**
     * Estimates how many of a node's copies are old. Example: n1 has 100 keys, and 60 of them were
     * written since n2 left. n2 has 90 keys, and 20 that are as recent. So it lacks 40 writes: 10
     * keys are missing, and 30 are old.
     */
    private static long countOldKeys(Tally own, Tally best) {
        long missing = Math.max(0, best.keys() - own.keys());
        return Math.clamp(best.recent() - own.recent() - missing, 0, own.keys());
    }

    /** Whether two owners have the same keys, and the first has a later write of one of them. */
    private static boolean hasLaterWrite(Tally one, Tally other) {
        return one.keyHash() == other.keyHash() && one.newestMillis() > other.newestMillis();
    }

    /** Whether the counts suggest that the first owner has every write that the second one has. */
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
                oldKeys + other.oldKeys,
                foreign + other.foreign,
                Stream.concat(findings.stream(), other.findings.stream())
                        .collect(Collectors.toUnmodifiableSet()));
    }

    public FolderLag asPending() {
        return new FolderLag(keys, keys - foreign, 0, foreign, Set.of(Finding.PENDING));
    }

    public boolean old() {
        return findings.contains(Finding.OLD);
    }

    public boolean disputed() {
        return findings.contains(Finding.DISPUTED);
    }

    public boolean pending() {
        return findings.contains(Finding.PENDING);
    }

    /**
     * Whether the node lacks writes or deletes. Copies that it no longer owns and has yet to hand
     * over do not count as a difference.
     */
    public boolean differs() {
        return old() || disputed() || current() != owned;
    }

    /**
     * Returns the length of the bar: the number of keys that the node owns and of which it has the
     * current copy.
     */
    public long current() {
        return keys - oldKeys - foreign;
    }

    /**
     * Whether the page draws a bar. It draws none if an unknown number of copies is old, or if the
     * bar would be full although the copies are disputed.
     */
    public boolean hasBar() {
        return owned > 0 && (!old() || oldKeys > 0) && (!disputed() || current() < owned);
    }

    /** Returns the length of a bar that is not full, such as "57 %"; otherwise empty. */
    public String percent() {
        return hasBar() && current() < owned ? 100 * current() / owned + " %" : "";
    }
}
