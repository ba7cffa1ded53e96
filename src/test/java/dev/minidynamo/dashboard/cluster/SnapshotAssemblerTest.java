package dev.minidynamo.dashboard.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.copies.CopyPoller;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

class SnapshotAssemblerTest {

    /**
     * Each step has four words: the time in seconds, the state of n2's process, whether n2 answers,
     * and the liveness of n2 as its peers see it.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "one late answer, 0 UP yes UP; 2 UP no UP; 3 UP yes UP, UP UP UP",
        "a long silence, 0 UP yes UP; 5 UP no UP, UP SUSPECT",
        "a silence that peers confirm, 0 UP yes UP; 2 UP no SUSPECT, UP SUSPECT",
        "a slow start, 0 STARTING no DOWN; 2 UP no DOWN; 3 UP yes UP, STARTING STARTING UP",
        "an unnoticed start, 0 KILLED no DOWN; 2 UP yes DOWN, DOWN STARTING",
        "a start that hangs, 0 STARTING no DOWN; 15 UP no DOWN, STARTING SUSPECT",
        "a pause, 0 PAUSED no DOWN; 1 UP yes DOWN; 3 UP yes DOWN, PAUSED PAUSED CUT_OFF"
    })
    void aNodeIsNotSuspectedForBeingNewOrLateOnce(String name, String steps, String expected) {
        SnapshotAssembler assembler = new SnapshotAssembler(new CopyPoller(null));
        Ring ring = new Ring(SampleSnapshots.cluster(3));
        List<String> conditions = new ArrayList<>();
        for (String step : steps.split("; ")) {
            String[] words = step.split(" ");
            Map<String, Object> peers =
                    Map.of("peers", List.of(Map.of("id", "n2", "liveness", words[3])));
            Map<NodeId, NodeReport> reports = new HashMap<>();
            ring.nodes().forEach(id -> reports.put(id, SampleReports.with(Map.of("peers", peers))));
            if (words[2].equals("no")) {
                reports.remove(new NodeId("n2"));
            }
            List<NodeProcessView> views =
                    List.of(
                            SampleSnapshots.view("n1", ProcessState.UP, ""),
                            SampleSnapshots.view("n2", ProcessState.valueOf(words[1]), ""),
                            SampleSnapshots.view("n3", ProcessState.UP, ""));
            long now = SampleSnapshots.NOW + 1_000 * Long.parseLong(words[0]);
            conditions.add(
                    assembler.next(now, ring, views, reports).nodes().get(1).condition().name());
        }
        assertThat(conditions).containsExactly(expected.split(" "));
    }

    @Test
    void aRestartIsNewsForHalfAMinuteAfterTheLastHintAndNotAgainForALaterOne() {
        SnapshotAssembler assembler = new SnapshotAssembler(new CopyPoller(null));
        Ring ring = new Ring(SampleSnapshots.cluster(3));
        List<NodeProcessView> views =
                ring.nodes().stream()
                        .map(id -> SampleSnapshots.view(id.value(), ProcessState.UP, ""))
                        .toList();
        List<Integer> news = new ArrayList<>();
        for (int second = 0; second < 200; second++) {
            long now = SampleSnapshots.NOW + 1_000L * second;
            long started = second < 10 ? 1 : SampleSnapshots.NOW + 10_000;
            boolean hinted = (second >= 10 && second < 100) || second == 150;
            Map<String, Object> hints =
                    Map.of("target", "n2", "count", hinted ? 5 : 0, "oldestAgeMillis", 9_000);
            Map<NodeId, NodeReport> reports =
                    Map.of(
                            new NodeId("n1"),
                                    SampleReports.with(
                                            Map.of("hints", Map.of("targets", List.of(hints)))),
                            new NodeId("n2"),
                                    SampleReports.with(
                                            Map.of(
                                                    "startedMillis",
                                                    started,
                                                    "clock",
                                                    Map.of("wallMillis", now))),
                            new NodeId("n3"), SampleReports.with(Map.of()));
            if (assembler.next(now, ring, views, reports).nodes().get(1).hasJustRecovered()) {
                news.add(second);
            }
        }

        assertThat(news).isEqualTo(IntStream.range(10, 130).boxed().toList());
    }

    @ParameterizedTest
    @CsvSource({"STOPPED, , STARTING", "STOPPED, 0, DOWN", "CRASHED, 1, DOWN"})
    void aNewNodeIsNotDownBeforeItHasRun(
            ProcessState state, Integer exitStatus, NodeCondition expected) {
        NodeProcessView view =
                new NodeProcessView(
                        new NodeId("n4"), "n4:1", state, null, 0, exitStatus, 0, "", true);

        ClusterSnapshot cluster =
                new SnapshotAssembler(new CopyPoller(null))
                        .next(
                                SampleSnapshots.NOW,
                                new Ring(SampleSnapshots.cluster(3)),
                                List.of(view),
                                Map.of());

        assertThat(cluster.nodes().getFirst().condition()).isEqualTo(expected);
    }
}
