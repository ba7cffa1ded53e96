package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.editor.NodeCopy;
import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.NodeHead;

import java.util.List;

/** What each node has of the open key, as the page Keys shows it. */
public record KeyCopiesView(long atMillis, List<Card> cards) {

    /** {@code written} is empty if the node has no copy. */
    public record Card(NodeHead head, NodeCopy copy, String written) {}

    static KeyCopiesView of(List<NodeCopy> copies, ClusterView cluster) {
        long now = System.currentTimeMillis();
        return new KeyCopiesView(
                now,
                copies.stream()
                        .map(copy -> new Card(cluster.head(copy.node()), copy, written(copy, now)))
                        .toList());
    }

    private static String written(NodeCopy copy, long nowMillis) {
        return copy.writtenMillis() > 0
                ? "written " + DisplayFormat.ago(copy.writtenMillis(), nowMillis)
                : "";
    }

    public String date() {
        return DisplayFormat.date(atMillis);
    }
}
