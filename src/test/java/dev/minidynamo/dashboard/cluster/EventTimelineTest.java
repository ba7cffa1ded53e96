package dev.minidynamo.dashboard.cluster;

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

    private void add(long atMillis, String node, ProcessState state, String text) {
        timeline.add(new NodeProcessEvent(atMillis, new NodeId(node), state, text));
    }

    private List<String> texts() {
        return timeline.newestFirst().stream().map(EventTimeline.Event::text).toList();
    }

    /** Returns a cluster whose nodes have just started, and report events of these kinds. */
    private static ClusterSnapshot reporting(ClusterSnapshot cluster, String... kindsByNode) {
        for (int i = 0; i < kindsByNode.length; i++) {
            List<NodeEvent> events = new ArrayList<>();
            for (String kind : kindsByNode[i].split(" ")) {
                events.add(new NodeEvent(events.size() + 1, NOW + events.size(), kind, kind));
            }
            cluster =
                    told(
                            cluster,
                            "n" + (i + 1),
                            Map.of("startedMillis", NOW - 1, "events", events));
        }
        return cluster;
    }

    @Test
    void aStartThatSucceedsIsOneEvent() {
        String usual = "blank peer_down peer_up";
        add(NOW, "n1", ProcessState.STARTING, "is starting");
        timeline.addEventsOf(reporting(snapshot(UP, UP, STARTING), usual, usual));
        assertThat(texts()).isEmpty();

        timeline.addEventsOf(reporting(healthy(3), usual, usual, usual));
        timeline.addEventsOf(reporting(healthy(3), usual + " synchronised"));
        assertThat(texts()).containsExactly("3 nodes are up, and began without data");

        timeline.addEventsOf(reporting(healthy(3), usual + " synchronised peer_down"));
        assertThat(texts()).startsWith("peer_down");
    }

    @Test
    void aStartInWhichOnlySomeFoldersAreEmptyIsListedInFull() {
        timeline.addEventsOf(reporting(healthy(3), "blank", "peer_up"));
        assertThat(texts()).containsExactlyInAnyOrder("blank", "peer_up");
    }

    @Test
    void aStartThatDoesNotEndIsListedInFull() {
        ClusterSnapshot stuck = reporting(snapshot(UP, UP, STARTING), "peer_down problem");
        timeline.addEventsOf(stuck);
        assertThat(texts()).containsExactly("problem");

        long later = System.currentTimeMillis() + ClusterStart.MAX_MILLIS;
        timeline.addEventsOf(new ClusterSnapshot(later, stuck.ring(), stuck.nodes(), List.of()));
        assertThat(texts()).containsExactly("problem", "peer_down");
    }

    @Test
    void eventsAreSortedByTimeAndNotByArrival() {
        add(3000, "n1", ProcessState.UP, "third");
        add(1000, "n2", ProcessState.KILLED, "first");
        add(2000, "n3", ProcessState.PAUSED, "second");
        assertThat(texts()).containsExactly("third", "second", "first");
    }

    @Test
    void repeatedEventsAreCombinedAndCounted() {
        List<EventTimeline.Event> told = new ArrayList<>();
        timeline.onEvent(told::add);
        timeline.add("n1", "hints", "hint stored", "1 hint stored.");
        timeline.add("n2", "hints", "hint stored", "4 hints stored.");
        timeline.add("n1", "hints", "hint stored", "12 hints stored.");
        assertThat(texts()).containsExactly("13 hints stored.", "4 hints stored.");
        assertThat(timeline.newestFirst().getFirst().times()).isOne();
        assertThat(told.getLast().id()).isEqualTo(told.getFirst().id());

        timeline.add("n1", "storage", "snapshot", "It took 3 ms.");
        timeline.add("n1", "storage", "snapshot", "It took 5 ms.");
        assertThat(timeline.newestFirst().getFirst().times()).isEqualTo(2);
    }

    @Test
    void eventsAboutOtherNodesOrWithOthersInBetweenAreNotCombined() {
        timeline.add("n1", "membership", "peer down", "n2 is down.");
        timeline.add("n1", "membership", "peer down", "n3 is down.");
        timeline.add("n1", "membership", "peer up", "n3 is up.");
        timeline.add("n1", "membership", "peer down", "n3 is down.");
        assertThat(texts())
                .containsExactly("n3 is down.", "n3 is up.", "n3 is down.", "n2 is down.");
    }
}
