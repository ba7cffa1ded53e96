package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.NodeReport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.dashboard.process.AgentEvent;
import dev.minidynamo.dashboard.process.NodeProcessView;
import dev.minidynamo.dashboard.process.NodeState;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.Condition;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.Reports;
import dev.minidynamo.dashboard.cluster.Snapshots;

/** The rates and marks of the charts. */
class RatesTest {

    private static final ClusterConfig CONFIG = Snapshots.cluster(3);
    private static final Ring RING = new Ring(CONFIG);

    private final Samples samples = new Samples();

    /** What n1 is seen to have done until a moment of its own clock, a while before it is seen. */
    private Samples.Sample sample(Condition condition, long toldMillis, long operations) {
        NodeReport report =
                Reports.with(
                        Map.of(
                                "startedMillis", 1,
                                "clock", Map.of("wallMillis", toldMillis),
                                "coordinator", Map.of("readLatency", Map.of("count", operations))));
        NodeProcessView view =
                new NodeProcessView(
                        new NodeId("n1"), "n1:1", NodeState.UP, 7L, 0, null, 0, "", true);
        boolean answers = condition == Condition.UP;
        NodeSnapshot n1 =
                new NodeSnapshot(
                        view, condition, 0, new NodeSnapshot.Told(report, toldMillis, answers));
        return samples.take(new ClusterSnapshot(toldMillis + 400, RING, List.of(n1), List.of()));
    }

    @Test
    void theRateIsByTheTimeAtWhichTheNodeCounted() {
        assertThat(sample(Condition.UP, 10_000, 500).ops()).isZero();
        assertThat(sample(Condition.UP, 10_500, 600).ops()).isEqualTo(200);
    }

    @Test
    void theRateAfterAPauseIsNotSpreadOverThePause() {
        sample(Condition.UP, 10_000, 500);
        assertThat(sample(Condition.PAUSED, 10_000, 500).ops()).isZero();
        assertThat(sample(Condition.UP, 60_000, 1_000).ops()).isZero();
        assertThat(sample(Condition.UP, 61_000, 1_700).ops()).isEqualTo(700);
    }

    @Test
    void everyEndAndReturnOfAProcessIsMarkedHoweverShort() {
        for (NodeState state :
                List.of(
                        NodeState.STARTING,
                        NodeState.UP,
                        NodeState.KILLED,
                        NodeState.STARTING,
                        NodeState.UP,
                        NodeState.UNKNOWN,
                        NodeState.UP,
                        NodeState.PAUSED,
                        NodeState.KILLED,
                        NodeState.UP)) {
            samples.take(new AgentEvent(1, new NodeId("n1"), state, ""));
        }
        assertThat(samples.marks())
                .extracting(Samples.Mark::what)
                .containsExactly("down", "up", "paused", "down", "up");
    }
}
