package dev.minidynamo.teaching.replay;

import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out which earlier faults still explain what a replay shows. */
final class ReplayFaultCauseFinder {

    /**
     * The map key for the faults of links. All other keys are names of nodes, which are never
     * empty.
     */
    private static final String LINKS = "";

    private ReplayFaultCauseFinder() {}

    /**
     * Returns the beginnings of all faults that are in force at a time, in their order: nodes that
     * were killed or paused and are not up again, and links with faults.
     *
     * @param all all chapters in the order of their times
     */
    static List<ReplayChapter> of(List<ReplayChapter> all, long micros) {
        Map<String, List<ReplayChapter>> inForce = new HashMap<>();
        Set<String> gone = new HashSet<>();
        for (ReplayChapter chapter : all) {
            if (chapter.micros() >= micros) {
                break;
            }
            switch (chapter.event()) {
                case ReplayEvent.ProcessChange(var node, var state, _) ->
                        add(inForce, node, chapter, state == CollectedReplayNotes.State.UP);
                case ReplayEvent.Network network ->
                        add(inForce, LINKS, chapter, network.links().isEmpty());
                case ReplayEvent.Ring(var node, var change) -> {
                    if (change == ReplayEvent.Change.GONE) {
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
                .sorted(Comparator.comparingLong(ReplayChapter::micros))
                .dropWhile(ReplayFaultCauseFinder::isOpening)
                .toList();
    }

    private static void add(
            Map<String, List<ReplayChapter>> inForce,
            String what,
            ReplayChapter chapter,
            boolean works) {
        if (works) {
            inForce.remove(what);
        } else {
            inForce.computeIfAbsent(what, _ -> new ArrayList<>()).add(chapter);
        }
    }

    /**
     * Whether the chapter is of a kind that occurs whenever a cluster starts: a process starts or
     * is up, or a node suspects another node. A replay does not begin with such a chapter.
     */
    static boolean isOpening(ReplayChapter chapter) {
        return switch (chapter.event()) {
            case ReplayEvent.Suspicion _ -> true;
            case ReplayEvent.ProcessChange(_, var state, _) ->
                    state == CollectedReplayNotes.State.STARTING
                            || state == CollectedReplayNotes.State.UP;
            default -> false;
        };
    }
}
