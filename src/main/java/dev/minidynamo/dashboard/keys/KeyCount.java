package dev.minidynamo.dashboard.keys;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The keys of a folder, as the counts of the nodes show them. For each set of owners, the count of
 * the owner in the middle is taken, so that one node which has missed writes or deletes does not
 * change the result. Owners that are known to be behind are left out of this. If all are behind, as
 * in a split, only those with most recent writes are considered.
 *
 * @param certain whether all owners that have answered have the same keys, and are enough for a
 *     read
 * @param sameSize whether these owners also have the same number of bytes
 * @param shares by node; none if the nodes have not counted
 * @param missed the writes that nodes have missed which do not run
 */
public record KeyCount(
        Tally tally,
        boolean certain,
        boolean sameSize,
        Map<String, Share> shares,
        Map<String, Missed> missed) {

    public KeyCount(Tally tally, boolean certain, Map<String, Share> shares) {
        this(tally, certain, true, shares, Map.of());
    }

    /** Of the keys that a node owns, how many were written since it stopped. */
    public record Missed(long keys, long owned) {}

    /**
     * What one node has of these keys.
     *
     * @param owned how many of the keys it owns
     * @param old whether any of its copies lacks the last write
     * @param oldKeys how many are known to lack it
     * @param foreign how many of its copies belong to other nodes
     * @param disputed whether its copies differ from another owner's, and the counts do not show
     *     which are newer
     * @param pending whether its count differs only because writes are under way
     */
    public record Share(
            long keys,
            long owned,
            boolean old,
            long oldKeys,
            long foreign,
            boolean disputed,
            boolean pending) {

        Share(long keys, long owned, boolean old) {
            this(keys, owned, old, 0, 0, false, false);
        }

        Share asPending() {
            return new Share(keys, keys - foreign, false, 0, foreign, false, true);
        }

        /**
         * Whether the node lacks writes or deletes. Copies that it has to hand over are no fault.
         */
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

        /** Says how the node differs from the others; empty if it does not. */
        public String remark() {
            long lacking = owned - current();
            if (lacking > 0) {
                return DisplayFormat.number(lacking)
                        + (oldKeys == 0 ? " missing" : lacking > oldKeys ? " to get" : " old");
            }
            if (old) {
                return "some are old";
            }
            if (disputed) {
                return "copies differ";
            }
            if (foreign > 0) {
                return DisplayFormat.number(foreign) + " to move";
            }
            return lacking == 0 ? "" : DisplayFormat.number(-lacking) + " only here";
        }
    }

    /**
     * @param counts for each node that has answered, its tallies by their owners
     * @param enough whether these nodes are known to have every acknowledged write
     */
    static KeyCount of(
            Map<String, Map<String, Tally>> counts, boolean enough, CountContext context) {
        Set<String> behind = context.behind();
        Map<String, Tally> chosen = new HashMap<>();
        boolean agreed = true;
        boolean sameSize = true;
        for (String owners :
                counts.values().stream()
                        .flatMap(byOwners -> byOwners.keySet().stream())
                        .collect(Collectors.toSet())) {
            List<Tally> tallies = talliesOf(counts, owners, Set.of());
            List<Tally> complete = talliesOf(counts, owners, behind);
            List<Tally> trusted = complete.isEmpty() ? withMostRecentWrites(tallies) : complete;
            Tally middle = trusted.isEmpty() ? Tally.NONE : trusted.get(trusted.size() / 2);
            chosen.put(owners, middle);
            agreed &= tallies.stream().allMatch(one -> one.keyHash() == middle.keyHash());
            sameSize &= tallies.stream().allMatch(one -> one.bytes() == middle.bytes());
        }
        Map<String, Share> shares = new HashMap<>();
        long writtenMillis =
                counts.values().stream()
                        .mapToLong(node -> sum(node).newestMillis())
                        .max()
                        .orElse(0);
        for (String node : counts.keySet()) {
            Share share = share(node, counts, chosen, behind);
            shares.put(node, context.allowingForWrites(node, share, writtenMillis));
        }
        return new KeyCount(
                sum(chosen), enough && agreed, sameSize, shares, missed(chosen, context.absent()));
    }

    /** Returns the tallies of the owners of some keys, smallest first. */
    private static List<Tally> talliesOf(
            Map<String, Map<String, Tally>> counts, String owners, Set<String> except) {
        return counts.entrySet().stream()
                .filter(node -> isOwner(node.getKey(), owners) && !except.contains(node.getKey()))
                .map(node -> node.getValue().getOrDefault(owners, Tally.NONE))
                .sorted(
                        Comparator.comparingLong(Tally::keys)
                                .thenComparingLong(Tally::newestMillis))
                .toList();
    }

    private static List<Tally> withMostRecentWrites(List<Tally> tallies) {
        long most = tallies.stream().mapToLong(Tally::recent).max().orElse(0);
        return tallies.stream().filter(tally -> tally.recent() == most).toList();
    }

    private static Map<String, Missed> missed(Map<String, Tally> byOwners, Set<String> absent) {
        Map<String, Missed> missed = new HashMap<>();
        for (String node : absent) {
            Tally owned =
                    byOwners.entrySet().stream()
                            .filter(keys -> isOwner(node, keys.getKey()))
                            .map(Map.Entry::getValue)
                            .reduce(Tally.NONE, Tally::plus);
            if (owned.recent() > 0) {
                missed.put(node, new Missed(owned.recent(), owned.keys()));
            }
        }
        return missed;
    }

    private static Share share(
            String node,
            Map<String, Map<String, Tally>> counts,
            Map<String, Tally> chosen,
            Set<String> behind) {
        Map<String, Tally> has = counts.getOrDefault(node, Map.of());
        long owned = 0;
        long foreign = 0;
        long oldKeys = 0;
        boolean old = false;
        boolean disputed = false;
        for (var entry : chosen.entrySet()) {
            String owners = entry.getKey();
            Tally own = has.getOrDefault(owners, Tally.NONE);
            if (!isOwner(node, owners)) {
                foreign += own.keys();
                continue;
            }
            OwnerStanding standing =
                    OwnerStanding.of(
                            own,
                            behind.contains(node),
                            talliesOf(counts, owners, Set.of()),
                            talliesOf(counts, owners, behind));
            owned += standing.disputed() ? own.keys() : entry.getValue().keys();
            oldKeys += standing.oldKeys();
            old |= standing.old();
            disputed |= standing.disputed();
        }
        return new Share(sum(has).keys(), owned, old, oldKeys, foreign, disputed, false);
    }

    static boolean isOwner(String node, String owners) {
        return (" " + owners + " ").contains(" " + node + " ");
    }

    static Tally sum(Map<String, Tally> tallies) {
        return tallies.values().stream().reduce(Tally.NONE, Tally::plus);
    }

    /** Returns "about " if the count is not certain. */
    public String about() {
        return certain ? "" : "about ";
    }

    public String aboutSize() {
        return sameSize ? about() : "about ";
    }
}
