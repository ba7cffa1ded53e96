package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PreferenceList;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part that each node plays in {@link HandoffScenario}.
 *
 * @param survivors the owners that stay up
 * @param victims the owners that are killed, in the order of the preference list
 * @param fallbacks the nodes that stand in, each for the victim at the same index. The coordinator
 *     keeps the hints for the other victims
 */
record HandoffRoles(List<String> survivors, List<String> victims, List<String> fallbacks) {

    /** Prefers the roles that are easiest to follow: n1 stays up, n2 and n3 die, n4 stands in. */
    static final Comparator<HandoffRoles> BY_NAMES =
            Comparator.comparing(HandoffRoles::names, Arrays::compare);

    /** Returns roles in which only W − 1 owners stay up, so that a write needs a fallback. */
    static HandoffRoles of(PreferenceList nodes, int w) {
        List<String> owners = nodes.owners().stream().map(NodeId::value).toList();
        List<String> survivors = owners.stream().sorted().limit(w - 1).toList();
        List<String> victims = owners.stream().filter(node -> !survivors.contains(node)).toList();
        return new HandoffRoles(
                survivors,
                victims,
                nodes.fallbacks().stream().limit(victims.size()).map(NodeId::value).toList());
    }

    /** Returns roles for a cluster in which every node owns every key. Only one node dies. */
    static HandoffRoles withoutFallback(List<String> nodes) {
        String victim = nodes.get(1);
        return new HandoffRoles(
                nodes.stream().filter(node -> !node.equals(victim)).toList(),
                List.of(victim),
                List.of());
    }

    boolean hasFallback() {
        return !fallbacks.isEmpty();
    }

    List<String> owners() {
        return Stream.concat(survivors.stream(), victims.stream()).sorted().toList();
    }

    /** Returns the nodes whose copies and hints count toward W while the victims are down. */
    List<String> counted() {
        return Stream.concat(survivors.stream(), fallbacks.stream()).toList();
    }

    /**
     * Returns the node that coordinates the writes: the first survivor or, with W=1, a fallback,
     * because then no owner stays up.
     */
    String coordinator() {
        return counted().getFirst();
    }

    /** Returns the node whose hints have to survive a kill. */
    String keeper() {
        return hasFallback() ? fallbacks.getFirst() : coordinator();
    }

    List<String> victimsWithoutFallback() {
        return victims.subList(fallbacks.size(), victims.size());
    }

    private String[] names() {
        return Stream.of(survivors, victims, fallbacks)
                .flatMap(List::stream)
                .toArray(String[]::new);
    }
}
