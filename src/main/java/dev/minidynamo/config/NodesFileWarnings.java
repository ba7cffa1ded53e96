package dev.minidynamo.config;

import dev.minidynamo.store.model.ClusterConfig;

import java.util.ArrayList;
import java.util.List;

/** Finds the fields of {@code nodes.json} that are valid, but probably not what the user wants. */
public final class NodesFileWarnings {

    private NodesFileWarnings() {}

    public static List<String> ofQuorums(ClusterConfig cluster) {
        return cluster.quorumsOverlap()
                ? List.of()
                : List.of(
                        "R=%d and W=%d do not overlap with N=%d, so a read may miss the latest write."
                                .formatted(cluster.r(), cluster.w(), cluster.n()));
    }

    public static List<String> ofSiblings(ClusterConfig cluster) {
        List<String> warnings = new ArrayList<>();
        for (String prefix : cluster.siblings()) {
            if (prefix.contains("*") || prefix.matches("(?i)true|false")) {
                warnings.add(
                        ("siblings has \"%s\", which is neither a pattern nor a switch: it applies"
                                        + " only to keys that begin with exactly this text. List"
                                        + " prefixes, such as [\"cart/\"].")
                                .formatted(prefix));
            }
        }
        return warnings;
    }
}
