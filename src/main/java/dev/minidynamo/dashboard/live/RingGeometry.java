package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.ring.Vnode;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The geometry of the ring's picture. Tokens run clockwise from twelve o'clock, in degrees. A
 * virtual node covers the arc from the token of its predecessor to its own token. All arcs of a
 * physical node are drawn as the dashes of one circle.
 */
public record RingGeometry(List<Node> nodes, List<Line> lines) {

    private static final double CENTRE = 400;
    private static final double RADIUS = 186;

    /** The outer end of a key's mark. */
    private static final double MARK_RADIUS = 358;

    /**
     * The gap before an arc, in degrees. It is just wide enough to tell neighbouring arcs of one
     * colour apart.
     */
    private static final double GAP = 0.14;

    /** The number of node colours in the style sheet. */
    private static final int COLOURS = 8;

    /** One node. The slot selects its colour and pattern; its disc is at x and y. */
    public record Node(
            String id,
            int slot,
            String zone,
            String dashes,
            long vnodes,
            String share,
            double x,
            double y) {

        public int colour() {
            return slot % COLOURS;
        }

        /** Returns the name, shortened in the middle if it does not fit into the disc. */
        public String label() {
            return DisplayFormat.shortened(id, 8);
        }

        /**
         * Whether the node is in the lower half of the picture. Its hints are then drawn above its
         * disc, because the ring passes below it.
         */
        public boolean isLow() {
            return y > CENTRE + 1;
        }

        /** Returns how far the node's hints are shifted toward the centre, away from the ring. */
        public long inward() {
            return Math.round((CENTRE - x) / 8);
        }
    }

    /**
     * The link between two nodes. A link between opposite nodes bends around the client in the
     * centre.
     */
    public record Line(Node a, Node b) {

        /** The distance from the centre at which a bent link passes, as a share of its length. */
        private static final double BEND = 0.17;

        private Point aside(double share) {
            double x = (a.x + b.x) / 2;
            double y = (a.y + b.y) / 2;
            double bend = Math.hypot(x - CENTRE, y - CENTRE) < 1 ? share : 0;
            return new Point(
                    Math.round(x + bend * (b.y - a.y)), Math.round(y - bend * (b.x - a.x)));
        }

        Point middle() {
            return aside(BEND);
        }

        String path() {
            return String.format(
                    Locale.ROOT,
                    "M%d %dQ%s %d %d",
                    Math.round(a.x),
                    Math.round(a.y),
                    aside(2 * BEND),
                    Math.round(b.x),
                    Math.round(b.y));
        }
    }

    /** A place in the picture. {@code toString} returns the coordinates in the syntax of SVG. */
    public record Point(long x, long y) {
        @Override
        public String toString() {
            return x + " " + y;
        }
    }

    /** A part of the circle; its ends are in degrees. */
    private record Arc(double from, double to) {}

    public static RingGeometry of(ClusterConfig config, Ring ring) {
        List<Node> nodes = new ArrayList<>();
        List<Integer> slots = slots(config.ids());
        double radius = slots.size() == 1 ? 0 : RADIUS;
        for (ClusterConfig.Member member : config.nodes()) {
            NodeId id = member.id();
            int place = nodes.size();
            double angle = 2 * Math.PI * place / slots.size();
            nodes.add(
                    new Node(
                            id.value(),
                            slots.get(place),
                            member.zone(),
                            dashes(ring.vnodes(), id),
                            ring.vnodes().stream().filter(v -> v.node().equals(id)).count(),
                            DisplayFormat.percent(ring.ownership(id)),
                            CENTRE + radius * Math.sin(angle),
                            CENTRE - radius * Math.cos(angle)));
        }
        List<Line> lines = new ArrayList<>();
        for (int a = 0; a < nodes.size(); a++) {
            for (Node b : nodes.subList(a + 1, nodes.size())) {
                lines.add(new Line(nodes.get(a), b));
            }
        }
        return new RingGeometry(nodes, lines);
    }

    /**
     * Chooses the colour of each node by the number in its name, so that n3 keeps its colour when
     * n2 leaves. If two nodes would have the same colour, chooses all colours by the positions of
     * the nodes.
     */
    private static List<Integer> slots(List<NodeId> ids) {
        List<Integer> slots =
                ids.stream()
                        .map(id -> id.value().replaceAll(".*?(\\d{0,4})$", "$1"))
                        .map(digits -> digits.isEmpty() ? 0 : Integer.parseInt(digits) - 1)
                        .map(number -> Math.floorMod(number, COLOURS))
                        .toList();
        return Set.copyOf(slots).size() == slots.size()
                ? slots
                : IntStream.range(0, ids.size()).boxed().toList();
    }

    /** Returns the place at a distance from the centre; the angle is in radians. */
    static Point point(double angle, double radius) {
        return new Point(
                Math.round(CENTRE + radius * Math.sin(angle)),
                Math.round(CENTRE - radius * Math.cos(angle)));
    }

    /** Returns the factor by which the discs shrink, so that they do not touch. */
    public double scale() {
        return Math.min(1, 5.6 / nodes.size());
    }

    /** The middle of a key's label, and the path of the line from there to the key's mark. */
    public record KeyLabel(long x, long y, String line) {}

    /** Places the label of a key above or below the ring, where it covers nothing. */
    public KeyLabel labelAt(double degrees) {
        Point mark = point(Math.toRadians(degrees), MARK_RADIUS);
        long x = Math.clamp(mark.x(), 75, 725);
        long y = mark.y() < CENTRE ? 12 : 788;
        return new KeyLabel(x, y, "M" + mark + "L" + x + " " + y);
    }

    /** Returns the number of a node's colour in the style sheet. */
    public int colour(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).mapToInt(Node::colour).sum();
    }

    /**
     * Returns the arcs of a node as the lengths of dashes and gaps, for {@code stroke-dasharray} in
     * SVG.
     */
    public static String dashes(List<Vnode> vnodes, NodeId node) {
        List<Arc> arcs = new ArrayList<>();
        double from = 0;
        for (Vnode vnode : vnodes) {
            double to = degrees(vnode.token());
            if (vnode.node().equals(node)) {
                arcs.add(new Arc(from, to));
            }
            from = to;
        }
        if (vnodes.getFirst().node().equals(node)) {
            arcs.add(
                    new Arc(
                            from,
                            360)); // the first vnode also covers the tokens after the last one
        }
        return dashes(arcs);
    }

    /**
     * Returns the dashes for the arcs of which a node is the first replica, but whose keys it has
     * not received yet.
     */
    static String awaited(Ring ring, NodeSnapshot node) {
        NodeId id = node.view().id();
        BitSet pending = new BitSet();
        node.report().pending().stream()
                .filter(p -> ring.preferenceList(p).owners().getFirst().equals(id))
                .forEach(pending::set);
        double each = 360.0 / Ring.PARTITIONS;
        return dashes(
                NodeReport.ranges(pending).stream()
                        .map(run -> new Arc(run.getFirst() * each, (run.getLast() + 1) * each))
                        .toList());
    }

    private static String dashes(List<Arc> arcs) {
        StringBuilder dashes = new StringBuilder("0");
        double drawn = 0;
        for (Arc arc : arcs) {
            double gap = Math.min(GAP, (arc.to() - arc.from()) / 4);
            dashes.append(length(arc.from() + gap - drawn));
            dashes.append(length(arc.to() - arc.from() - 2 * gap));
            drawn = arc.to() - gap;
        }
        return dashes.append(length(360 - drawn)).toString();
    }

    private static String length(double value) {
        return String.format(Locale.ROOT, " %.2f", value);
    }

    Node node(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    /** Returns the angle of a token that is written in hexadecimal. */
    public String angle(String token) {
        return String.format(Locale.ROOT, "%.3f", degrees(Long.parseUnsignedLong(token, 16)));
    }

    /** Returns the angle of a token, clockwise from twelve o'clock. */
    static double degrees(long token) {
        return (token >>> 11) * 360.0 / (1L << 53);
    }
}
