package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.editor.NodeCopy;
import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.NodeHead;

import java.util.List;

/** What each node has of the open key, as the page Keys shows it. */
public record KeyCopiesView(long atMillis, List<Card> cards) {

    /** The card of one node. {@code written} is empty if the node has no copy. */
    public record Card(NodeHead head, NodeCopy copy, String written) {}

    /**
     * A value that has replaced the one on the page.
     *
     * @param holders says which nodes have it; empty if there is no such value
     * @param address the address that opens the key again, to show the new value
     */
    public record News(String holders, List<ValueLabel> values, String address) {}

    static KeyCopiesView of(List<NodeCopy> copies, ClusterView cluster) {
        long now = System.currentTimeMillis();
        return new KeyCopiesView(
                now,
                copies.stream()
                        .map(copy ->
                                new Card(
                                        cluster.head(copy.held().node()), copy, written(copy, now)))
                        .toList());
    }

    private static String written(NodeCopy copy, long nowMillis) {
        KeyCopy.Written version = copy.held().version();
        return version == null
                ? ""
                : "written " + DisplayFormat.ago(version.wallMillis(), nowMillis);
    }

    News news(KeysAddress address) {
        List<NodeCopy> unseen = cards.stream().map(Card::copy).filter(NodeCopy::unseen).toList();
        if (unseen.isEmpty()) {
            return new News("", List.of(), "");
        }
        String nodes = DisplayFormat.list(unseen.stream().map(copy -> copy.held().node()).toList());
        return new News(
                nodes + (unseen.size() == 1 ? " now has" : " now have"),
                unseen.getFirst().held().values(),
                address.toString());
    }

    public String date() {
        return DisplayFormat.date(atMillis);
    }
}
