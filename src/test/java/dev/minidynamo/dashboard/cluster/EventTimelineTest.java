package dev.minidynamo.dashboard.cluster;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.STARTING;
import static dev.minidynamo.api.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.process.NodeProcessEvent;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

    /** Adds events such as "kind: text" or "kind: text: count" to the report of a node. */
    private static ClusterSnapshot reporting(
            ClusterSnapshot cluster, String node, String... lines) {
        List<NodeEvent> events = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(": ", 3);
            NodeEvent.Kind kind = NodeEvent.Kind.valueOf(parts[0].toUpperCase(Locale.ROOT));
            String count = parts.length == 3 ? parts[2] : "0";
            events.add(
                    new NodeEvent(
                            events.size() + 1,
                            NOW + events.size() + 1,
                            kind,
                            Long.parseLong(count),
                            parts[1]));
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
    void aNodeWhoseHintsAreLostHasCaughtUpOnlyWhenItsCopiesAreRepaired() {
        SampleCopies copies =
                new SampleCopies()
                        .copy("tea", "chai", 60_000, "n2")
                        .copy("tea", "mint", 9_000, "n1", "n3");
        timeline.addEventsOf(healthy(3));
        timeline.addEventsOf(copies.in(SampleSnapshots.hinted(1, UP, DOWN, UP)));
        timeline.addEventsOf(copies.in(healthy(3)));
        timeline.addEventsOf(copies.in(healthy(3)));
        assertThat(texts().getLast()).startsWith("n2 is back");

        timeline.addEventsOf(copies.repaired("tea", "mint", 9_000, "n2").in(healthy(3)));
        assertThat(texts().getLast()).startsWith("n2 has caught up");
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
                        "pulled: 1 key pulled by anti-entropy.: 1",
                        "pulled: 1200 keys pulled by anti-entropy.: 1200",
                        "hint_lost: Hints for n2 were dropped.: 100000",
                        "hint_lost: Hints for n2 were dropped.: 7",
                        "hint_lost: Hints for n3 were dropped.: 1",
                        "snapshot: It took 3 ms.",
                        "snapshot: It took 5 ms.");
        timeline.addEventsOf(cluster);
        timeline.addEventsOf(cluster);

        assertThat(texts())
                .containsExactly(
                        "all 3 nodes are up",
                        "n1 pulled 1,201 keys by anti-entropy",
                        "n1 lost 100,007 hints. Hints for n2 were dropped.",
                        "n1 lost 1 hint. Hints for n3 were dropped.",
                        "n1 wrote a snapshot of its index");
        assertThat(timeline.newestFirst())
                .map(EventTimeline.Event::times)
                .containsExactly(2, 1, 1, 1, 1);
    }

    @Test
    void theOldestEventMakesRoom() {
        for (int i = 0; i <= EventTimeline.MAX_EVENTS; i++) {
            timeline.add(NOW, "n1", "other", "test", "event " + i);
        }
        assertThat(texts()).hasSize(EventTimeline.MAX_EVENTS).startsWith("n1 event 1");
    }

    @Test
    void anActionPrecedesTheEffectsThatWereSeenBeforeItEnded() {
        timeline.addEventsOf(healthy(3));
        timeline.addEventsOf(at(2, snapshot(NodeCondition.CUT_OFF, UP, UP)));
        timeline.add(NOW + 1_000, "all", "links", "network split", "the network is split");
        assertThat(texts()).endsWith("all the network is split", "n1 is cut off");
    }

    @Test
    void nodesShareTheirLinesFromASplitUntilTheyHaveCaughtUp() {
        ClusterSnapshot hinted =
                withHints(withHints(healthy(4), "n1", "n3", "n4"), "n3", "n1", "n2");
        ClusterSnapshot split = SampleSnapshots.cut(hinted, "n1-n3", "n1-n4", "n2-n3", "n2-n4");
        timeline.addEventsOf(healthy(4));
        timeline.addEventsOf(at(1, split));
        timeline.addEventsOf(at(2, split));
        timeline.add(NOW + 3_000, "all", "process", "heal all", "faults are being healed");
        timeline.addEventsOf(at(4, hinted));
        timeline.addEventsOf(at(5, withHints(healthy(4), "n1", "n3", "n4")));
        assertThat(texts()).endsWith("n1 and n2 have caught up");

        IntStream.range(6, 12).forEach(second -> timeline.addEventsOf(at(second, healthy(4))));
        timeline.addEventsOf(at(12, withHints(healthy(4), "n1", "n2")));
        assertThat(texts())
                .containsSubsequence(
                        "all 4 nodes are up",
                        "all missed writes, which other nodes kept as hints",
                        "all faults are being healed",
                        "all have caught up",
                        "n2 missed writes: n1 kept 3 hints for it")
                .hasSizeLessThanOrEqualTo(7);
    }

    private static ClusterSnapshot at(int second, ClusterSnapshot cluster) {
        return new ClusterSnapshot(
                NOW + 1_000L * second, cluster.ring(), cluster.nodes(), cluster.links());
    }

    private static ClusterSnapshot withHints(
            ClusterSnapshot cluster, String keeper, String... targets) {
        List<?> hints =
                Stream.of(targets)
                        .map(target ->
                                Map.of("target", target, "count", 3, "oldestAgeMillis", 9_000))
                        .toList();
        return told(cluster, keeper, Map.of("hints", Map.of("targets", hints)));
    }

    @Test
    void aRepeatedActionIsCounted() {
        timeline.add(NOW, "all", "process", "heal all", "faults are being healed");
        timeline.add(NOW, "all", "process", "heal all", "faults are being healed");
        assertThat(timeline.newestFirst()).map(EventTimeline.Event::times).containsExactly(2);
    }

    private static ClusterSnapshot withN2StartedAt(long millis) {
        return told(
                healthy(3),
                "n2",
                Map.of("startedMillis", millis, "clock", Map.of("wallMillis", NOW)));
    }

    @Test
    void eachProcessSaysOnceWhatItHasLoadedUnlessItHasRunForLong() {
        SampleCopies copies = new SampleCopies().started("n2", null, 7);
        timeline.addEventsOf(copies.in(withN2StartedAt(NOW - 600_000)));
        timeline.addEventsOf(snapshot(UP, DOWN, UP));
        copies.started("n2", null, 1_204);
        timeline.addEventsOf(copies.in(withN2StartedAt(NOW - 9_000)));
        timeline.addEventsOf(copies.in(withN2StartedAt(NOW - 9_000)));
        timeline.addEventsOf(copies.started("n2", 30L, 1).in(withN2StartedAt(NOW - 1_000)));

        assertThat(texts())
                .containsExactly(
                        "all 3 nodes are up",
                        "n2 is down",
                        "n2 replayed 1,204 records of its log",
                        "n2 is back after 1 s",
                        "n2 loaded a snapshot and replayed 1 record of its log");
    }

    @Test
    void theStartOfAClusterWithDataSaysWhatTheNodesHaveLoaded() {
        timeline.addEventsOf(
                new SampleCopies().started("n2", null, 7).in(withN2StartedAt(NOW - 1_000)));

        assertThat(texts())
                .containsExactly("n2 replayed 7 records of its log", "all 3 nodes are up");
    }
}
