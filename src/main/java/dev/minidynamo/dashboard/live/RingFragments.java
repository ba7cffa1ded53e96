package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.live.KeyCopiesTable.Delivery;
import dev.minidynamo.dashboard.live.KeyCopiesTable.KeyRow;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The fragments that Live and the big screen share for the picture of the ring. */
public final class RingFragments {

    record Arcs(List<NodeHead> heads) {}

    record Lines(List<LinkView> links, @Nullable RingDivide divide) {}

    record Discs(List<NodeHead> heads, RingGeometry ring) {}

    /** The key on the ring. {@code first} is the node on whose arc the key lies. */
    record KeyOnRing(KeyRow drawn, NodeHead first, List<Delivery> deliveries, RingGeometry ring) {}

    record Walk(KeyRow drawn, RingGeometry ring) {}

    private RingFragments() {}

    /** Returns the parts of the picture, with the key that the table has chosen for it. */
    public static List<Fragment> picture(ClusterView cluster, KeyCopiesTable table) {
        RingGeometry ring = cluster.ring();
        return List.of(
                new Fragment("parts/ring", "ring-nodes", new Arcs(cluster.heads())),
                new Fragment(
                        "parts/ring", "ring-links", new Lines(cluster.links(), cluster.divide())),
                new Fragment("parts/ring", "ring-discs", new Discs(cluster.heads(), ring)),
                new Fragment(
                        "parts/live",
                        "ring-key",
                        new KeyOnRing(
                                table.drawn(),
                                cluster.head(table.drawn().walk().stripes().getFirst().node()),
                                table.deliveries(),
                                ring)),
                new Fragment("parts/live", "walk", new Walk(table.drawn(), ring)));
    }
}
