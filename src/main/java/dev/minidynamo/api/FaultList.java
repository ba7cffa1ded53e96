package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * {@code /control/faults}: the faults that the nodes and their agents report.
 *
 * @param sides the sides into which cut links divide the nodes; empty if there is no split
 */
public record FaultList(List<Node> nodes, List<Link> links, List<List<String>> sides) {

    /**
     * A node whose process does not work.
     *
     * @param state paused, killed, crashed, stopped or unknown
     * @param leftMillis null unless the fault ends by itself
     */
    public record Node(String id, String state, @Nullable Long leftMillis) {}

    /** A link that is cut if {@code drop} is true, and slow otherwise. */
    public record Link(
            String a, String b, boolean drop, int delayMillis, int lossPercent, long leftMillis) {}
}
