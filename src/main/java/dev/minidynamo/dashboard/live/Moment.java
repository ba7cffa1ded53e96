package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.EventTimeline;

import java.util.List;
import java.util.Map;

/**
 * What the open pages show at one time. A page renders all its parts from one moment.
 *
 * @param events newest first
 * @param totalKeys see {@link KeyTotal}
 * @param empty whether the store has no keys but those of the traffic
 * @param startedMillis when the dashboard started, so that pages notice its restart
 */
public record Moment(
        ClusterSnapshot snapshot,
        ClusterView cluster,
        TrafficView traffic,
        List<EventTimeline.Event> events,
        long totalKeys,
        boolean empty,
        long startedMillis) {

    /** Returns the field {@code values} of the event stream. */
    Map<String, String> values() {
        Map<String, String> values = LivePageTexts.of(cluster);
        values.putAll(LivePageTexts.of(traffic));
        values.put("started", Long.toString(startedMillis));
        values.put("store.empty", LivePageTexts.flag(empty));
        return values;
    }
}
