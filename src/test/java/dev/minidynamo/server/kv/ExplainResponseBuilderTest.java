package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ring.Ring;

import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Test;

import java.util.List;

class ExplainResponseBuilderTest {

    private static final ClusterConfig CLUSTER =
            new ClusterConfig(
                    "test",
                    List.of(new ClusterConfig.Member(new NodeId("n1"), "n1:1", "", null)),
                    16,
                    1,
                    1,
                    1);

    private static final ExplainResponseBuilder VIEW =
            new ExplainResponseBuilder(new Ring(CLUSTER), new NodeId("n1"));

    /** A read that found two values of this length. */
    private static ExplainResponse two(int bytes) {
        Version version = new Version(1, new NodeId("n1"), 1);
        Cell.Live value = new Cell.Live(version, new byte[bytes], "text/plain", Cell.NEVER);
        Siblings held = new Siblings(Siblings.NOTHING, List.of(), List.of(value, value));
        ReplicaAnswersReport rounds =
                new ReplicaAnswersReport(
                        false, ReplicaAnswersReport.Round.NONE, ReplicaAnswersReport.Round.NONE);
        KeyRequest request =
                new KeyRequest(
                        KeyRequest.Kind.GET,
                        Key.utf8("cart/a"),
                        OperationOptions.of(1, QuorumMode.SLOPPY, 1_000),
                        null,
                        true,
                        "",
                        0,
                        Cell.NEVER,
                        0,
                        HttpFields.EMPTY,
                        new byte[0]);
        ReadOutcome outcome = new ReadOutcome.Several(held, held.values(), rounds);
        return VIEW.explain(request, outcome, 0);
    }

    @Test
    void shortValuesAreReportedWithTheirContext() {
        assertThat(two(1_000).siblings()).hasSize(2);
        assertThat(two(1_000).context()).isNotNull();
    }

    @Test
    void onlyTheLengthOfALongValueIsReported() {
        assertThat(two(40_000).valueBytes()).isEqualTo(80_000);
        assertThat(JsonMapping.MAPPER.writeValueAsString(two(40_000)))
                .doesNotContain("siblings", "context", "valueBase64");
    }
}
