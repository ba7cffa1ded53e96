package dev.minidynamo.dashboard.keys;

import dev.minidynamo.dashboard.lag.FolderLag;
import dev.minidynamo.dashboard.lag.FolderLag.Missed;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The number of keys in a folder, combined from the counts of the nodes. For each set of owners,
 * the median of their counts is used, so that one node which has missed writes or deletes does not
 * change the result. Owners that are known to be behind are left out of the median. If all owners
 * are behind, as in a split, only the owners with the highest number of recent writes are used.
 *
 * @param certain whether all owners that have answered have the same keys, and together are known
 *     to have every acknowledged write
 * @param sameSize whether these owners also have the same number of bytes
 * @param shares how much of the folder each node has; empty if the nodes have not counted
 * @param missed for each stopped node, the number of keys whose writes it has missed
 */
public record KeyCount(
        Tally tally,
        boolean certain,
        boolean sameSize,
        Map<String, FolderLag> shares,
        Map<String, Missed> missed) {

    public KeyCount(Tally tally, boolean certain, Map<String, FolderLag> shares) {
        this(tally, certain, true, shares, Map.of());
    }

    /**
     * Combines the counts of the nodes.
     *
     * @param counts for each node that has answered, its tallies, grouped by the set of nodes that
     *     own the keys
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
        Map<String, FolderLag> shares = new HashMap<>();
        long writtenMillis =
                counts.values().stream()
                        .mapToLong(node -> sum(node).newestMillis())
                        .max()
                        .orElse(0);
        for (String node : counts.keySet()) {
            FolderLag share = share(node, counts, chosen, behind);
            shares.put(node, context.allowingForWrites(node, share, writtenMillis));
        }
        return new KeyCount(
                sum(chosen), enough && agreed, sameSize, shares, missed(chosen, context.absent()));
    }

    /**
     * Returns what each of these owners has counted for the keys that they own together, smallest
     * count first.
     */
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

    private static FolderLag share(
            String node,
            Map<String, Map<String, Tally>> counts,
            Map<String, Tally> chosen,
            Set<String> behind) {
        Map<String, Tally> has = counts.getOrDefault(node, Map.of());
        FolderLag lag = FolderLag.NONE;
        for (var entry : chosen.entrySet()) {
            String owners = entry.getKey();
            Tally own = has.getOrDefault(owners, Tally.NONE);
            FolderLag part =
                    isOwner(node, owners)
                            ? FolderLag.ofOwner(
                                    own,
                                    entry.getValue().keys(),
                                    behind.contains(node),
                                    talliesOf(counts, owners, Set.of()),
                                    talliesOf(counts, owners, behind))
                            : FolderLag.ofForeign(own);
            lag = lag.plus(part);
        }
        return lag;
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
