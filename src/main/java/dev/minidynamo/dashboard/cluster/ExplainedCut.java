package dev.minidynamo.dashboard.cluster;

import java.util.List;

/**
 * A cut of one node's links that is only a means of a scenario. Pages give its purpose, and do not
 * announce a split.
 *
 * @param purpose such as "to keep anti-entropy out"
 */
public record ExplainedCut(String node, String purpose) {

    /** Whether the split consists of nothing but this cut. Any other split is shown as usual. */
    public boolean explains(NetworkSplit split, ClusterSnapshot cluster) {
        return split.sides().size() == 2
                && split.sides().contains(List.of(node))
                && cluster.links().stream()
                        .filter(link -> link.fault().drop())
                        .allMatch(link -> link.a().equals(node) || link.b().equals(node));
    }

    /** Returns a clause for a headline. The nodes take a moment to notice that a cut has ended. */
    public String describe(NetworkSplit split) {
        return split.cut()
                ? "the links to " + node + " are cut " + purpose
                : node + " is reconnecting";
    }
}
