package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.EventTimeline;

import java.util.List;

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
        long startedMillis) {}
