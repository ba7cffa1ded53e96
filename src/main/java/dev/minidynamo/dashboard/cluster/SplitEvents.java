package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.dashboard.cluster.EventTimeline.Event;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The effects of one network split. A split affects many nodes in the same way, so the nodes that
 * have the same event share one line, such as "n1 and n2 are cut off".
 */
final class SplitEvents {

    private enum Effect {
        LINK_LOST("links", "peer lost", "lost links to other nodes"),
        LINK_BACK("links", "peer up", "regained links to other nodes"),
        SUSPECT("process", NodeCondition.SUSPECT.word(), "are slow to answer"),
        CUT_OFF("process", NodeCondition.CUT_OFF.word(), "are cut off"),
        MISSED_WRITES("hints", "hint stored", "missed writes, which other nodes kept as hints"),
        BACK("process", "up", "are back"),
        CATCHING_UP("process", NodeLag.CATCHING_UP, "are " + NodeLag.CATCHING_UP),
        REPAIRED("repair", "repaired", "repaired stale replicas"),
        CAUGHT_UP("repair", "synchronised", "have caught up");

        private final String category;
        private final String kind;
        private final String text;

        Effect(String category, String kind, String text) {
            this.category = category;
            this.kind = kind;
            this.text = text;
        }

        boolean matches(Event event) {
            return category.equals(event.category()) && kind.equals(event.kind());
        }

        /** Whether a node has one such event for each peer. */
        boolean isPerPeer() {
            return this == LINK_LOST || this == LINK_BACK;
        }

        /**
         * Whether the effect ends an outage. Its shared line gets the time of the last node's
         * event, because the text is true for all of its nodes only from then on.
         */
        boolean isEnd() {
            return this == BACK || this == CAUGHT_UP;
        }
    }

    /** The first event with an effect, and all nodes that have had this effect. */
    private record Line(Event first, SortedSet<String> nodes) {}

    private final Map<Effect, Line> lines = new EnumMap<>(Effect.class);
    private final int clusterSize;

    SplitEvents(int clusterSize) {
        this.clusterSize = clusterSize;
    }

    /**
     * Records the event of a node, and returns the line to put into the timeline. This is either
     * the event itself, or a line for all nodes with the same effect, which replaces the first
     * event with this effect.
     */
    Event lineFor(Event event) {
        return Stream.of(Effect.values())
                .filter(effect -> effect.matches(event))
                .findFirst()
                .map(effect -> share(effect, event))
                .orElse(event);
    }

    private Event share(Effect effect, Event event) {
        Line line = lines.computeIfAbsent(effect, _ -> new Line(event, new TreeSet<>()));
        line.nodes.add(event.node());
        if (line.first.equals(event) || (line.nodes.size() == 1 && !effect.isPerPeer())) {
            return event;
        }
        return new Event(
                line.first.id(),
                effect.isEnd() ? event.atMillis() : line.first.atMillis(),
                line.nodes.size() == clusterSize
                        ? "all"
                        : DisplayFormat.list(List.copyOf(line.nodes)),
                effect.category,
                effect.kind,
                effect.text,
                1);
    }
}
