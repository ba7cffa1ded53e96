package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;

/**
 * What the pages say of the whole cluster.
 *
 * @param headlineBesideBars the headline without the number of hints, for the page Keys, whose bars
 *     show the missed writes
 * @param briefHeadline the headline of the big screen
 * @param announcement a summary for screen readers, without the figures that change every second
 * @param nodesFile how {@code nodes.json} differs from the ring; usually empty
 * @param faults the number of faults that <i>Heal all</i> would end; empty if there are none
 */
public record HealthView(
        String level,
        String headline,
        String headlineBesideBars,
        String briefHeadline,
        String sentence,
        String announcement,
        String nodesFile,
        String faults,
        boolean canSplit) {

    static HealthView of(ClusterSnapshot snapshot, boolean namesDefault) {
        ClusterHealthFacts facts = new ClusterHealthFacts(snapshot);
        ClusterHeadline headline = new ClusterHeadline(snapshot, namesDefault);
        String scope = namesDefault ? "With the default setting: " : "";
        long faults = snapshot.faults();
        return new HealthView(
                facts.level(),
                headline.text(),
                headline.textBesideBars(),
                headline.brief(),
                scope + facts.sentence(),
                scope + facts.announcement(),
                facts.nodesFileDifference(),
                faults == 0 ? "" : String.valueOf(faults),
                snapshot.nodes().size() > 1);
    }
}
