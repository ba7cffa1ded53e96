package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** The rates and marks of the charts. */
class RatesTest {

    private static final ClusterConfig CONFIG = SampleSnapshots.cluster(3);
    private static final Ring RING = new Ring(CONFIG);

    private final ChartSeries samples = new ChartSeries();

    /**
     * Adds a sample in which n1 reports this many operations at {@code toldMillis} on its own
     * clock. The snapshot is taken 400 ms later.
     */
    private ChartSeries.Sample sample(NodeCondition condition, long toldMillis, long operations) {
        NodeReport report =
                SampleReports.with(
                        Map.of(
                                "startedMillis", 1,
                                "clock", Map.of("wallMillis", toldMillis),
                                "coordinator", Map.of("readLatency", Map.of("count", operations))));
        NodeProcessView view =
                new NodeProcessView(
                        new NodeId("n1"), "n1:1", ProcessState.UP, 7L, 0, null, 0, "", true);
        boolean answers = condition == NodeCondition.UP;
        NodeSnapshot n1 =
                new NodeSnapshot(
                        view,
                        condition,
                        0,
                        new NodeSnapshot.LastReport(report, toldMillis, answers));
        return samples.add(new ClusterSnapshot(toldMillis + 400, RING, List.of(n1), List.of()));
    }

    @Test
    void theChartsMarkTheStartAndTheEndOfASplit() {
        ChartSeries series = new ChartSeries();
        ClusterSnapshot whole = SampleSnapshots.healthy(3);
        ClusterSnapshot split = SampleSnapshots.cut(whole, "n1-n2", "n1-n3");
        List.of(whole, split, split, whole).forEach(series::add);
        assertThat(series.marks())
                .extracting(ChartSeries.Mark::what)
                .containsExactly("split", "up");
    }

    @Test
    void theChartsMarkSlowLinksAlsoDuringASplit() {
        ChartSeries series = new ChartSeries();
        ClusterSnapshot whole = SampleSnapshots.healthy(3);
        var slow = new ClusterSnapshot.Link("n2", "n3", new NodeReport.Link(false, 300, 0, 0), 0);
        var cut = ClusterSnapshot.Link.cut("n1", "n2");
        for (List<ClusterSnapshot.Link> links :
                List.of(
                        List.of(slow),
                        List.of(slow, cut),
                        List.of(slow, cut, ClusterSnapshot.Link.cut("n1", "n3")))) {
            series.add(new ClusterSnapshot(whole.atMillis(), whole.ring(), whole.nodes(), links));
        }
        assertThat(series.marks())
                .extracting(ChartSeries.Mark::what)
                .containsExactly("slow link", "cut link, slow link", "split, slow link");
    }

    @Test
    void theRateUsesTheClockOfTheNode() {
        assertThat(sample(NodeCondition.UP, 10_000, 500).ops()).isZero();
        assertThat(sample(NodeCondition.UP, 10_500, 600).ops()).isEqualTo(200);
    }

    @Test
    void theRateAfterAPauseIsNotSpreadOverThePause() {
        sample(NodeCondition.UP, 10_000, 500);
        assertThat(sample(NodeCondition.PAUSED, 10_000, 500).ops()).isZero();
        assertThat(sample(NodeCondition.UP, 60_000, 1_000).ops()).isZero();
        assertThat(sample(NodeCondition.UP, 61_000, 1_700).ops()).isEqualTo(700);
    }

    @Test
    void everyAbsenceIsMarkedExceptTheFirstStart() {
        for (String condition : "DOWN STARTING UP STARTING UP PAUSED DOWN STARTING UP".split(" ")) {
            sample(NodeCondition.valueOf(condition), 1, 0);
        }
        assertThat(samples.marks())
                .extracting(ChartSeries.Mark::what)
                .containsExactly("down", "up", "paused", "down", "up");
    }

    @Test
    void aMarkStaysWhileItsBandIsOnTheChart() {
        sample(NodeCondition.UP, 0, 0);
        sample(NodeCondition.DOWN, 1_000, 0);
        sample(NodeCondition.UP, 900_000, 0);
        assertThat(samples.marks()).hasSize(2);
        sample(NodeCondition.UP, 1_300_000, 0);
        assertThat(samples.marks()).isEmpty();
    }
}
