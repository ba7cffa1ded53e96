package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntUnaryOperator;

/** What one round of {@code status --wait} finds missing. */
class ClusterSurveyTest {

    private final SettledCheck check = new SettledCheck();

    private List<String> missingAt(KeyValueStub node) {
        CommandClient client =
                new CommandClient(List.of(node.uri().toString()), Duration.ofSeconds(30), null);
        return new ClusterSurvey(client, client.timeout()).missing(check);
    }

    @Test
    void theHintsCountAgainAfterTheAskedNodeWasAway() throws IOException {
        List<NodeId> members = List.of(new NodeId("n1"), new NodeId("n2"));
        NodeReport n1 = SampleReports.with(Map.of("node", "n1"));
        NodeReport n2 = SampleReports.with(Map.of("node", "n2"));
        Map<String, Object> hints = Map.of("targets", List.of(Map.of("target", "n1", "count", 3)));
        NodeReport keeper = SampleReports.with(Map.of("node", "n2", "hints", hints));
        assertThat(check.missing(members, List.of(n1, n2))).isEmpty();

        try (KeyValueStub away = new KeyValueStub(_ -> 503)) {
            assertThat(missingAt(away)).containsExactly("No node answers at " + away.uri() + ".");
        }

        assertThat(check.missing(members, List.of(n1, keeper)))
                .containsExactly("n2 keeps 3 hints for n1.");
    }

    /** Neither member answers before both have been asked. */
    @Test
    void theMembersAreAskedAtTheSameTime() throws IOException {
        CyclicBarrier bothAsked = new CyclicBarrier(2);
        IntUnaryOperator together =
                _ -> {
                    try {
                        bothAsked.await(10, TimeUnit.SECONDS);
                        return 200;
                    } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
                        return 500;
                    }
                };
        try (KeyValueStub given = new KeyValueStub(_ -> 200);
                KeyValueStub n2 = new KeyValueStub(together);
                KeyValueStub n3 = new KeyValueStub(together)) {
            given.answerWith(
                    """
                    {"nodes": [{"id": "n2", "address": "%s"}, {"id": "n3", "address": "%s"}]}
                    """
                            .formatted(n2.uri().getAuthority(), n3.uri().getAuthority()));
            CommandClient client =
                    new CommandClient(
                            List.of(given.uri().toString()), Duration.ofSeconds(30), null);

            ClusterSurvey survey = new ClusterSurvey(client, client.timeout());

            assertThat(survey.state("n2", n2.uri().toString())).isEqualTo("up");
            assertThat(bothAsked.isBroken()).isFalse();
        }
    }

    @Test
    void aRefusedTokenIsNotCalledSilence() throws IOException {
        try (KeyValueStub node = new KeyValueStub(_ -> 401)) {
            assertThat(missingAt(node)).singleElement().asString().contains("DYNAMO_SECRET");
        }
    }

    @Test
    void aMemberCountsThatHasJoinedSinceTheRingWasRead() throws IOException {
        try (KeyValueStub node = new KeyValueStub(_ -> 200)) {
            Map<String, Object> peers =
                    Map.of("peers", List.of(Map.of("id", "n2", "liveness", "UP")));
            // The stub has one body for the ring and for the report.
            ObjectNode body =
                    JsonMapping.MAPPER.valueToTree(
                            SampleReports.with(Map.of("node", "n1", "peers", peers)));
            body.put("self", "n1")
                    .putArray("nodes")
                    .addObject()
                    .put("id", "n1")
                    .put("address", node.uri().getAuthority());
            node.answerWith(body.toString());

            assertThat(missingAt(node)).containsExactly("n2 does not answer.");
        }
    }
}
