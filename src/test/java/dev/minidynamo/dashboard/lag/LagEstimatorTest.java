package dev.minidynamo.dashboard.lag;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.LagEstimator;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class LagEstimatorTest {

    /** n1 has 1,000 keys, and keeps the hints for n2. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "nothing is missing,        1000,   0,    0, true,  false,",
        "a slow write under traffic, 990,  10, 2500, true,  false,",
        "missed new keys,            300, 700, 9000, true,  false, 30 % caught up",
        "old copies,                1000, 700, 9000, true,  false, 30 % caught up",
        "the last hint,             1000,   1, 9000, true,  false, 99 % caught up",
        "a lost disk,                300,   0,    0, false, false, 30 % caught up",
        "missing keys without hints, 300,   0,    0, true,  true,  30 % caught up",
        "old copies without hints,  1000,   0,    0, true,  true,  ''"
    })
    void theProgressIsTheShareOfCurrentCopies(
            String name,
            int keys,
            int hints,
            int ageMillis,
            boolean synchronised,
            boolean pullsMore,
            String text) {
        Map<String, Object> target =
                Map.of("target", "n2", "count", hints, "oldestAgeMillis", ageMillis);
        NodeReport n1 =
                SampleReports.with(
                        Map.of(
                                "store",
                                Map.of("liveKeys", 1_000),
                                "hints",
                                Map.of("targets", List.of(target))));
        Map<String, Object> repair = Map.of("pullingMany", pullsMore);
        NodeReport n2 =
                SampleReports.with(
                        Map.of(
                                "store",
                                Map.of("liveKeys", keys),
                                "synchronised",
                                synchronised,
                                "antiEntropy",
                                repair));
        Map<NodeId, NodeReport> reports = Map.of(new NodeId("n1"), n1, new NodeId("n2"), n2);

        assertThat(
                        LagEstimator.whileCatchingUp(new NodeId("n2"), reports, _ -> 0.5)
                                .map(NodeLag::progress))
                .isEqualTo(Optional.ofNullable(text));
    }
}
