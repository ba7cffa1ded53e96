package dev.minidynamo.teaching.replay;

import dev.minidynamo.teaching.replay.merge.Past;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out which earlier faults still explain what a replay shows. */
final class Background {

    /** Stands for the links in the place of a node's name, which is never empty. */
    private static final String LINKS = "";

    private Background() {}

    /**
     * Returns the beginnings of all faults that are in force at a time, in their order: nodes that
     * were killed or paused and are not up again, and links with faults.
     *
     * @param all all chapters in the order of their times
     */
    static List<Chapter> of(List<Chapter> all, long micros) {
        Map<String, List<Chapter>> inForce = new HashMap<>();
        Set<String> gone = new HashSet<>();
        for (Chapter one : all) {
            if (one.micros() >= micros) {
                break;
            }
            switch (one.what()) {
                case Happening.Life(var node, var state, _) ->
                        add(inForce, node, one, state == Past.State.UP);
                case Happening.Network network ->
                        add(inForce, LINKS, one, network.links().isEmpty());
                case Happening.Ring(var node, var change) -> {
                    if (change == Happening.Change.GONE) {
                        gone.add(node);
                    } else {
                        gone.remove(node);
                    }
                }
                default -> {}
            }
        }
        inForce.keySet().removeAll(gone);
        return inForce.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Chapter::micros))
                .dropWhile(Background::isOpening)
                .toList();
    }

    private static void add(
            Map<String, List<Chapter>> inForce, String what, Chapter chapter, boolean works) {
        if (works) {
            inForce.remove(what);
        } else {
            inForce.computeIfAbsent(what, _ -> new ArrayList<>()).add(chapter);
        }
    }

    /** Whether this happens whenever a cluster starts. A replay does not begin with it. */
    static boolean isOpening(Chapter chapter) {
        return switch (chapter.what()) {
            case Happening.Suspicion _ -> true;
            case Happening.Life(_, var state, _) ->
                    state == Past.State.STARTING || state == Past.State.UP;
            default -> false;
        };
    }
}
