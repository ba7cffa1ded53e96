package dev.minidynamo.dashboard.keys;

import dev.minidynamo.store.storage.KeyFolderPage.Tally;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The keys of a folder, as the counts of the nodes show them. For each set of owners, the count of
 * the owner in the middle is taken, so that one node which has missed writes or deletes does not
 * change the result.
 *
 * @param certain whether all owners that have answered have the same keys, and are enough for a
 *     read
 * @param shares by node; none if the nodes have not counted
 */
public record KeyCount(Tally tally, boolean certain, Map<String, Share> shares) {

    /**
     * What one node has of these keys.
     *
     * @param owned how many of the keys it owns
     * @param old whether its copy of a single key lacks the last write
     */
    public record Share(long keys, long owned, boolean old) {}

    /**
     * @param counts for each node that has answered, its tallies by their owners
     * @param enough whether these nodes are known to have every acknowledged write
     */
    static KeyCount of(Map<String, Map<String, Tally>> counts, boolean enough) {
        Map<String, Tally> chosen = new HashMap<>();
        boolean agreed = true;
        for (String owners :
                counts.values().stream()
                        .flatMap(byOwners -> byOwners.keySet().stream())
                        .collect(Collectors.toSet())) {
            List<Tally> tallies =
                    counts.entrySet().stream()
                            .filter(node -> isOwner(node.getKey(), owners))
                            .map(node -> node.getValue().getOrDefault(owners, Tally.NONE))
                            .sorted(
                                    Comparator.comparingLong(Tally::keys)
                                            .thenComparingLong(Tally::newestMillis))
                            .toList();
            Tally middle = tallies.isEmpty() ? Tally.NONE : tallies.get(tallies.size() / 2);
            chosen.put(owners, middle);
            agreed &=
                    tallies.stream()
                            .allMatch(one ->
                                    one.keyHash() == middle.keyHash()
                                            && one.bytes() == middle.bytes());
        }
        Map<String, Share> shares = new HashMap<>();
        counts.forEach((node, byOwners) -> shares.put(node, share(node, byOwners, chosen)));
        return new KeyCount(sum(chosen), enough && agreed, shares);
    }

    private static Share share(String node, Map<String, Tally> has, Map<String, Tally> chosen) {
        Map<String, Tally> owned = new HashMap<>(chosen);
        owned.keySet().removeIf(owners -> !isOwner(node, owners));
        return new Share(sum(has).keys(), sum(owned).keys(), false);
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
}
