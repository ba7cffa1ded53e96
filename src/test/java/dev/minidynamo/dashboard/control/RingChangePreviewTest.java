package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

class RingChangePreviewTest {

    private static final NodeId N4 = new NodeId("n4");

    private static IntStream numbers(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)));
    }

    @Test
    void aNewNodeTakesItsShareFromEveryOther() {
        RingChangePreview plan = RingChangePreview.join(SampleSnapshots.healthy(3), N4);
        assertThat(plan.sentence())
                .startsWith("n4 will take about 25 % of all copies: ")
                .containsPattern("\\d+ keys from n1, \\d+ keys from n2 and \\d+ keys from n3\\.$");
        assertThat(numbers("(\\d+) keys", plan.sentence()).sum())
                .isCloseTo(3 * 1204 / 4, within(60));
        assertThat(numbers("for (\\d+) % of the keys", plan.comparison()).sum())
                .isCloseTo(25, within(6));
        assertThat(plan.comparison()).endsWith("it would change for 75 %.");
    }

    @ParameterizedTest
    @CsvSource({
        "0, copies. There are no keys yet.",
        "1, copies. There are too few keys to estimate how many will move.",
        "49, copies. There are too few keys to estimate how many will move.",
        "100, keys from n3."
    })
    void fewKeysAreNeitherEstimatedNorDenied(long keys, String end) {
        ClusterSnapshot cluster = SampleSnapshots.healthy(3);
        for (String node : List.of("n1", "n2", "n3")) {
            cluster =
                    SampleSnapshots.told(cluster, node, Map.of("store", Map.of("liveKeys", keys)));
        }
        assertThat(RingChangePreview.join(cluster, N4).sentence()).endsWith(end);
    }

    @Test
    void thePreviewWarnsThatAJoinDoesNotRaiseN() {
        ClusterSnapshot three = SampleSnapshots.healthy(3);
        ClusterConfig config = new ClusterConfig("demo", three.config().nodes(), 64, 1, 1, 1);
        ClusterSnapshot oneCopy =
                new ClusterSnapshot(
                        SampleSnapshots.NOW, new Ring(config), three.nodes(), List.of());
        assertThat(RingChangePreview.join(oneCopy, N4).warning())
                .startsWith("Each key stays on 1 node only, because this cluster began with N=1.");
        assertThat(RingChangePreview.join(SampleSnapshots.healthy(3), N4).warning()).isEmpty();
    }

    @Test
    void aNodeThatLeavesHandsItsShareToTheOthers() {
        RingChangePreview plan = RingChangePreview.leave(SampleSnapshots.healthy(5), N4);
        assertThat(plan.sentence())
                .startsWith("n4 will hand over about ")
                .contains(" keys to n1, ", " and ");
        assertThat(plan.comparison()).endsWith("it would change for 80 %.");
    }

    @Test
    void aNodeThatIsDownIsNotSaidToHandOverAnything() {
        NodeCondition up = NodeCondition.UP;
        RingChangePreview plan =
                RingChangePreview.leave(
                        SampleSnapshots.snapshot(up, up, up, NodeCondition.DOWN, up), N4);
        assertThat(plan.dead()).isTrue();
        assertThat(plan.sentence()).startsWith("n4 is down and cannot hand over its data.");
        assertThat(RingChangePreview.leave(SampleSnapshots.healthy(5), N4).dead()).isFalse();
    }

    @Test
    void whereEveryNodeIsNeededNoneCanLeave() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> RingChangePreview.leave(SampleSnapshots.healthy(3), new NodeId("n1")))
                .withMessageStartingWith("n1 cannot go: each key has 3 replicas");
    }
}
