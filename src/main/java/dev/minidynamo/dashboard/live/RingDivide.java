package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.NetworkSplit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The line that divides the sides of a split on the ring. It leads through the client in the
 * middle, which still reaches each side.
 *
 * @param path the line, as an SVG path
 * @param label the place of its label
 */
public record RingDivide(NetworkSplit split, String path, RingGeometry.Point label) {

    /** The distance from the centre at which the line ends, just inside the ring. */
    private static final double END_RADIUS = 296;

    private static final double LABEL_RADIUS = 250;

    /**
     * Returns the line for a split. The result is empty unless the nodes of each side are next to
     * each other in the picture.
     */
    static Optional<RingDivide> of(NetworkSplit split, RingGeometry ring) {
        List<RingGeometry.Node> nodes = ring.nodes();
        int[] sides = nodes.stream().mapToInt(node -> split.sideOf(node.id())).toArray();
        int[] places = IntStream.range(0, sides.length).filter(i -> sides[i] != 0).toArray();
        List<Double> angles = new ArrayList<>();
        for (int i = 0; i < places.length; i++) {
            if (sides[places[i]] != sides[places[(i + 1) % places.length]]) {
                angles.add(2 * Math.PI * (places[i] + 0.5) / nodes.size());
            }
        }
        if (angles.size() != split.sides().size()) {
            return Optional.empty();
        }
        String path =
                angles.stream()
                        .map(angle ->
                                "M"
                                        + RingGeometry.point(0, 0)
                                        + "L"
                                        + RingGeometry.point(angle, END_RADIUS))
                        .collect(Collectors.joining());
        return Optional.of(
                new RingDivide(split, path, RingGeometry.point(angles.getLast(), LABEL_RADIUS)));
    }

    /** Whether this line stands for the cut of a link, which is then not drawn. */
    public boolean replaces(LinkView link) {
        return split.separates(link.a().id(), link.b().id());
    }
}
