package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.coordinator.Mode;
import dev.minidynamo.teaching.simulator.Blueprint;
import dev.minidynamo.teaching.simulator.Part;
import dev.minidynamo.teaching.simulator.Without;

import java.util.List;
import java.util.Set;

/**
 * A visitor's changes to a run: additional acts, such as killing a node, and disabled {@link
 * Part}s, such as read repair.
 */
public record Change(List<Act> acts, Set<Part> without) {

    private static final long REST_MILLIS = 5_000;

    public static final Change NOTHING = new Change(List.of(), Set.of());

    Blueprint blueprint() {
        return without.isEmpty() ? Blueprint.PRODUCTION : new Without(without);
    }

    /**
     * Returns how long the run must last at least, so that the effects of the last act are visible.
     */
    long endMillis() {
        return acts.stream().mapToLong(Act::micros).max().orElse(0) / 1_000 + REST_MILLIS;
    }

    boolean isNothing() {
        return acts.isEmpty() && without.isEmpty();
    }

    public int newcomers() {
        return (int) acts.stream().filter(act -> act.word(0).equals("join")).count();
    }

    /**
     * Returns the mode of a request. If the visitor has disabled the first round of strict writes,
     * they become sloppy writes.
     */
    Mode mode(boolean strict, boolean writes) {
        return strict && !(writes && without.contains(Part.FIRST_ROUND))
                ? Mode.STRICT
                : Mode.SLOPPY;
    }
}
