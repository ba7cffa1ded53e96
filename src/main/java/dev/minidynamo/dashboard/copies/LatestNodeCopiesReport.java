package dev.minidynamo.dashboard.copies;

import dev.minidynamo.client.LocalCopiesReport;
import dev.minidynamo.client.LocalCopiesReport.Change;
import dev.minidynamo.client.LocalCopiesReport.Hint;
import dev.minidynamo.client.LocalCopiesReport.KeyState;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The last report of a node about its copies.
 *
 * @param report null if the node has never sent one
 * @param atMillis the time at which the report was requested
 * @param changeMillis the time of each change in the report on this machine's clock, by its number
 */
public record LatestNodeCopiesReport(
        Status status,
        @Nullable LocalCopiesReport report,
        long atMillis,
        Map<Key, KeyState> keys,
        Map<Long, Long> changeMillis) {

    /** The outcome of the last request. */
    public enum Status {
        ANSWERED,
        SILENT,
        /** The node has a version without the route. */
        UNSUPPORTED,
        /** The node requires an API token that the dashboard does not have. */
        UNAUTHORIZED
    }

    public static final LatestNodeCopiesReport NONE =
            new LatestNodeCopiesReport(Status.SILENT, null, 0, Map.of(), Map.of());

    /** Returns the state after a new report. A change keeps the time that it got first. */
    public LatestNodeCopiesReport after(LocalCopiesReport next, long requestedMillis) {
        boolean sameProcess = report != null && report.startedMillis() == next.startedMillis();
        Map<Long, Long> known = sameProcess ? changeMillis : Map.of();
        Map<Key, KeyState> states = new LinkedHashMap<>();
        Map<Long, Long> times = new HashMap<>();
        for (KeyState state : next.keys()) {
            states.put(Key.of(state.key()), state);
            for (Change change : changes(state)) {
                long estimate = requestedMillis - change.ageMillis();
                times.put(change.number(), known.getOrDefault(change.number(), estimate));
            }
        }
        return new LatestNodeCopiesReport(Status.ANSWERED, next, requestedMillis, states, times);
    }

    /** Returns the state after a request without a report. Only a silent node keeps its last. */
    public LatestNodeCopiesReport after(Status failure) {
        return failure == Status.SILENT
                ? new LatestNodeCopiesReport(failure, report, atMillis, keys, changeMillis)
                : new LatestNodeCopiesReport(failure, null, 0, Map.of(), Map.of());
    }

    public boolean isCurrent() {
        return status == Status.ANSWERED;
    }

    /** Whether the report says what copy of a key the node has, or that it has none. */
    boolean knows(Key key) {
        return keys.containsKey(key) || (report != null && report.complete());
    }

    /** Returns when the node last changed its copy or a hint of a key; 0 if this is unknown. */
    long changedMillis(KeyState state) {
        return changes(state).stream().mapToLong(this::timeOf).max().orElse(0);
    }

    public long timeOf(Change change) {
        return changeMillis.getOrDefault(change.number(), 0L);
    }

    private static List<Change> changes(KeyState state) {
        return Stream.concat(
                        Stream.ofNullable(state.change()), state.hints().stream().map(Hint::change))
                .filter(Objects::nonNull)
                .toList();
    }
}
