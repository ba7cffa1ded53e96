package dev.minidynamo.dashboard.cluster;

import static dev.minidynamo.dashboard.cluster.NodeCondition.DOWN;
import static dev.minidynamo.dashboard.cluster.NodeCondition.STARTING;
import static dev.minidynamo.dashboard.cluster.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.process.NodeProcessEvent;
import dev.minidynamo.dashboard.process.ProcessState;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What happened in the cluster, in one list. */
class EventTimelineTest {

    private final EventTimeline timeline =
            new EventTimeline(
                    ProcessSupervisor.ofAgents(
                            SampleSnapshots.cluster(3), new NodeClient(null, null, null)));

    private List<String> texts() {
        return timeline.newestFirst().reversed().stream()
                .map(event -> event.node() + " " + event.text())
                .toList();
    }

    /** Adds events such as "kind: text" to the report of a node. */
    private static ClusterSnapshot reporting(
            ClusterSnapshot cluster, String node, String... lines) {
        List<NodeEvent> events = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(": ", 2);
            events.add(
                    new NodeEvent(events.size() + 1, NOW + events.size() + 1, parts[0], parts[1]));
        }
        return told(cluster, node, Map.of("startedMillis", NOW - 1, "events", events));
    }

    @Test
    void aStartThatSucceedsIsOneEvent() {
        timeline.addEventsOf(snapshot(UP, UP, STARTING));
        assertThat(texts()).isEmpty();

        timeline.addEventsOf(
                reporting(healthy(3), "n1", "peer_up: n3 is up.", "synchronised: Has caught up."));
        assertThat(texts()).containsExactly("all 3 nodes are up");
    }

    @Test
    void aStartNamesTheOnlyNodeWithAnEmptyDisk() {
        timeline.addEventsOf(reporting(healthy(3), "n2", "blank: Began with an empty folder."));
        assertThat(texts()).contains("n2 started with an empty disk");
    }

    @Test
    void aStartThatDoesNotEndNamesTheNode() {
        ClusterSnapshot stuck = snapshot(UP, UP, STARTING);
        timeline.addEventsOf(stuck);
        timeline.addEventsOf(
                new ClusterSnapshot(
                        NOW + NodeHistory.MAX_START_MILLIS,
                        stuck.ring(),
                        stuck.nodes(),
                        List.of()));
        assertThat(texts()).containsExactly("n3 is starting");
    }

    @Test
    void anEndIsListedWithTheSnapshotThatShowsItEvenIfTheNodeIsStartingAgain() {
        timeline.addEventsOf(healthy(3));
        timeline.onProcessEvent(
                new NodeProcessEvent(
                        NOW, new NodeId("n2"), ProcessState.CRASHED, "ended by itself"));
        timeline.onProcessEvent(
                new NodeProcessEvent(NOW, new NodeId("n3"), ProcessState.KILLED, "is killed"));
        timeline.addEventsOf(healthy(3));
        assertThat(texts()).hasSize(1);

        timeline.addEventsOf(snapshot(UP, STARTING, DOWN));
        assertThat(texts()).endsWith("n2 ended by itself", "n2 is starting", "n3 was killed");
    }

    @Test
    void aBrokenLinkBetweenHealthyNodesIsListedOnce() {
        Map<String, Object> peers =
                Map.of("peers", List.of(Map.of("id", "n3", "liveness", "DOWN")));
        ClusterSnapshot broken = told(healthy(3), "n1", Map.of("peers", peers));
        List.of(healthy(3), broken, broken, healthy(3)).forEach(timeline::addEventsOf);
        assertThat(texts())
                .containsExactly("all 3 nodes are up", "n1 cannot reach n3", "n1 reaches n3 again");
    }

    @Test
    void reportsAreCombinedUnlessTheyAreAboutOtherNodesAndAreSortedByTime() {
        ClusterSnapshot cluster =
                reporting(
                        healthy(3),
                        "n1",
                        "pulled: 1 key pulled by anti-entropy.",
                        "pulled: 1200 keys pulled by anti-entropy.",
                        "hint_lost: 100000 hints for n2 lost.",
                        "hint_lost: 1 hint for n3 lost.",
                        "snapshot: It took 3 ms.",
                        "snapshot: It took 5 ms.");
        timeline.addEventsOf(cluster);
        timeline.addEventsOf(cluster);

        assertThat(texts())
                .containsExactly(
                        "all 3 nodes are up",
                        "n1 pulled 1,201 keys by anti-entropy",
                        "n1 reports: 100,000 hints for n2 lost.",
                        "n1 reports: 1 hint for n3 lost.",
                        "n1 wrote a snapshot of its index");
        assertThat(timeline.newestFirst())
                .map(EventTimeline.Event::times)
                .containsExactly(2, 1, 1, 1, 1);
    }

    @Test
    void theOldestEventMakesRoom() {
        for (int i = 0; i <= EventTimeline.MAX_EVENTS; i++) {
            timeline.add("n1", "other", "test", "event " + i);
        }
        assertThat(texts()).hasSize(EventTimeline.MAX_EVENTS).startsWith("n1 event 1");
    }

    @Test
    void aRepeatedActionIsCounted() {
        timeline.add("all", "process", "heal all", "all faults have ended");
        timeline.add("all", "process", "heal all", "all faults have ended");
        assertThat(timeline.newestFirst()).map(EventTimeline.Event::times).containsExactly(2);
    }
}
