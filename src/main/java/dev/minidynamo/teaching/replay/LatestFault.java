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
 * or the ring has changed. The end of a fault is not one.
 */
record LatestFault(long micros, ReplayEvent what) {

    static boolean isFault(CollectedReplayNotes.State state) {
        return state.isDown() || state == CollectedReplayNotes.State.PAUSED;
    }

    /** Returns the latest fault up to a time, or null if there is none. */
    static @Nullable LatestFault of(List<ReplayChapter> chapters, long toMicros) {
        LatestFault latest = null;
        List<ReplayEvent.Link> links = List.of();
        Set<String> leavers = new HashSet<>();
        for (ReplayChapter one : chapters) {
            boolean fault = false;
            switch (one.what()) {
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
            if (fault && one.micros() <= toMicros) {
                latest = new LatestFault(one.micros(), one.what());
            }
        }
        return latest;
    }

    /**
     * Returns the keys that the fault has affected within a time: first those for which a hint was
     * kept, then those that had to be delivered, then those whose requests have failed.
     */
    List<Key> affectedKeys(List<ReplayChapter> chapters, long fromMicros, long toMicros) {
        List<ReplayChapter> later =
                chapters.stream()
                        .filter(one ->
                                one.micros() >= Math.max(micros, fromMicros)
                                        && one.micros() <= toMicros)
                        .toList();
        return Stream.<Predicate<ReplayEvent>>of(
                        one -> one instanceof ReplayEvent.HintKept hint && concerns(hint.target()),
                        one ->
                                one instanceof ReplayEvent.Delivery delivery
                                        && concerns(delivery.to()),
                        one ->
                                one instanceof ReplayEvent.Request request
                                        && !request.isSuccessful())
                .flatMap(isEffect -> later.stream().filter(one -> isEffect.test(one.what())))
                .flatMap(one -> Stream.ofNullable(one.key()))
                .distinct()
                .toList();
    }

    private boolean concerns(String node) {
        return !(what instanceof ReplayEvent.ProcessChange change) || change.node().equals(node);
    }
}
