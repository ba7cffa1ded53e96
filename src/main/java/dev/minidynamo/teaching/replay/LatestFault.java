package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The last thing that has disturbed a cluster: a node has ended or was paused, a link got a fault,
 * or the ring has changed. The end of a fault does not count as a disturbance.
 */
record LatestFault(long micros, ReplayEvent event) {

    static boolean isFault(CollectedReplayNotes.State state) {
        return state.isDown() || state == CollectedReplayNotes.State.PAUSED;
    }

    /** Returns the latest fault up to a time, or null if there is none. */
    static @Nullable LatestFault of(List<ReplayChapter> chapters, long toMicros) {
        LatestFault latest = null;
        List<ReplayEvent.Link> links = List.of();
        Set<String> leavers = new HashSet<>();
        for (ReplayChapter chapter : chapters) {
            boolean fault = false;
            switch (chapter.event()) {
                case ReplayEvent.ProcessChange(var node, var state, _) ->
                        fault = isFault(state) && !leavers.contains(node);
                case ReplayEvent.Network network -> {
                    fault = !links.containsAll(network.links());
                    links = network.links();
                }
                case ReplayEvent.Ring(var node, var change)
                        when change == ReplayEvent.Change.JOINS -> {
                    leavers.remove(node);
                    fault = true;
                }
                case ReplayEvent.Ring(var node, _) -> fault = leavers.add(node);
                default -> {}
            }
            if (fault && chapter.micros() <= toMicros) {
                latest = new LatestFault(chapter.micros(), chapter.event());
            }
        }
        return latest;
    }

    /**
     * Returns the keys that the fault has affected in a period. The keys for which a hint was kept
     * come first, then the keys whose missed values were delivered later, and then the keys whose
     * requests have failed.
     */
    List<Key> affectedKeys(List<ReplayChapter> chapters, long fromMicros, long toMicros) {
        List<ReplayChapter> later =
                chapters.stream()
                        .filter(chapter ->
                                chapter.micros() >= Math.max(micros, fromMicros)
                                        && chapter.micros() <= toMicros)
                        .toList();
        return Stream.<Predicate<ReplayEvent>>of(
                        event ->
                                event instanceof ReplayEvent.HintKept hint
                                        && concerns(hint.target()),
                        event ->
                                event instanceof ReplayEvent.Delivery delivery
                                        && concerns(delivery.to()),
                        event ->
                                event instanceof ReplayEvent.Request request && request.hasFailed())
                .flatMap(isEffect ->
                        later.stream().filter(chapter -> isEffect.test(chapter.event())))
                .flatMap(chapter -> Stream.ofNullable(chapter.key()))
                .distinct()
                .toList();
    }

    private boolean concerns(String node) {
        return !(event instanceof ReplayEvent.ProcessChange change) || change.node().equals(node);
    }
}
