package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.replay.merge.Past;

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
record LatestFault(long micros, Happening what) {

    static boolean isFault(Past.State state) {
        return state.isDown() || state == Past.State.PAUSED;
    }

    /** Returns the latest fault up to a time, or null if there is none. */
    static @Nullable LatestFault of(List<Chapter> story, long toMicros) {
        LatestFault latest = null;
        List<Happening.Link> links = List.of();
        Set<String> leavers = new HashSet<>();
        for (Chapter one : story) {
            boolean fault = false;
            switch (one.what()) {
                case Happening.Life(var node, var state, _) ->
                        fault = isFault(state) && !leavers.contains(node);
                case Happening.Network network -> {
                    fault = !links.containsAll(network.links());
                    links = network.links();
                }
                case Happening.Ring(var node, var change) when change == Happening.Change.JOINS -> {
                    leavers.remove(node);
                    fault = true;
                }
                case Happening.Ring(var node, _) -> fault = leavers.add(node);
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
    List<Key> affectedKeys(List<Chapter> story, long fromMicros, long toMicros) {
        List<Chapter> later =
                story.stream()
                        .filter(one ->
                                one.micros() >= Math.max(micros, fromMicros)
                                        && one.micros() <= toMicros)
                        .toList();
        return Stream.<Predicate<Happening>>of(
                        one -> one instanceof Happening.HintKept hint && concerns(hint.target()),
                        one ->
                                one instanceof Happening.Delivery delivery
                                        && concerns(delivery.to()),
                        one -> one instanceof Happening.Request request && !request.isSuccessful())
                .flatMap(isEffect -> later.stream().filter(one -> isEffect.test(one.what())))
                .flatMap(one -> Stream.ofNullable(one.key()))
                .distinct()
                .toList();
    }

    private boolean concerns(String node) {
        return !(what instanceof Happening.Life life) || life.node().equals(node);
    }
}
