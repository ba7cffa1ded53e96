package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.FakeNode;
import dev.minidynamo.dashboard.FakeNodes;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.copies.TrafficKeys;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tests the traffic generator with a run of five turns, which reads and writes each of its five
 * keys once.
 */
@Tag("slow")
class TrafficGeneratorTest {

    private final FakeNodes nodes = new FakeNodes();
    private final NodeClient http = new NodeClient(null, null, null);
    private ProcessSupervisor supervisor;
    private ClusterPoller poller;
    private TrafficGenerator traffic;

    TrafficGeneratorTest() throws IOException {}

    @BeforeEach
    void theNodesHaveAnswered() {
        ClusterConfig cluster =
                new ClusterConfig(
                        "demo",
                        nodes.all().stream()
                                .map(node ->
                                        new Member(new NodeId(node.id()), node.address(), "", null))
                                .toList(),
                        64,
                        3,
                        2,
                        2);
        supervisor = ProcessSupervisor.ofAgents(cluster, http);
        supervisor.start();
        poller = new ClusterPoller(cluster, supervisor, http);
        await().until(() -> {
            poller.look();
            return poller.snapshot().up() == 3;
        });
        traffic = new TrafficGenerator(poller, http, 5, Duration.ofMillis(1));
    }

    @AfterEach
    void end() {
        supervisor.close();
        nodes.close();
    }

    private String counts() {
        return traffic.view().counts().succeeded()
                + " succeeded, "
                + traffic.view().counts().failed()
                + " failed";
    }

    private Set<String> keys(String method) {
        return nodes.all().stream()
                .flatMap(node -> node.asked.stream())
                .filter(request -> request.startsWith(method))
                .map(request -> request.substring(method.length()))
                .collect(Collectors.toSet());
    }

    @Test
    void itEndsByItselfAndRemovesItsKeys() {
        assertThat(traffic.view().on()).isFalse();
        traffic.start(QuorumChoice.DEFAULT);
        await().until(() -> keys("DELETE").size() == 5);

        assertThat(traffic.view().on()).isFalse();
        assertThat(counts()).isEqualTo("10 succeeded, 0 failed");
        assertThat(keys("DELETE")).isEqualTo(keys("PUT")).isEqualTo(keys("GET"));
        assertThat(nodes.all()).allSatisfy(node -> assertThat(node.asked).hasSizeGreaterThan(3));
    }

    @Test
    void itsValuesExpireOnlyAfterAnHourSoThatTheyOutliveASplit() {
        traffic.start(QuorumChoice.DEFAULT);
        await().until(() -> traffic.keyCount() == 0);

        assertThat(nodes.all().stream().flatMap(node -> node.ttls.stream()))
                .hasSize(5)
                .containsOnly("3600");
    }

    @Test
    void itsReadsAndWritesHaveTheChosenQuorumButItsCleanUpHasTheDefault() {
        traffic.start(new QuorumChoice(1, 3, "strict"));
        await().until(() -> traffic.keyCount() == 0);

        assertThat(nodes.all().stream().flatMap(node -> node.quorums.stream()))
                .containsOnly(
                        "GET 1 null strict",
                        "PUT null 3 strict",
                        "GET null null null",
                        "DELETE null null null");
    }

    @Test
    void aRequestThatGetsNoAnswerGoesToAnotherNode() {
        nodes.all().get(1).close();
        traffic.start(QuorumChoice.DEFAULT);
        await().until(() -> traffic.keyCount() == 0);

        assertThat(counts()).isEqualTo("10 succeeded, 0 failed");
    }

    @Test
    void aRefusedRequestFailsAndKeysAreRemovedOnceANodeAllowsIt() {
        FakeNode n1 = nodes.all().getFirst();
        n1.contentTypes.put("traffic/tea", TrafficKeys.CONTENT_TYPE);
        n1.values.put("traffic/tea", new byte[] {'x'});
        nodes.all().forEach(node -> node.refuses = true);
        traffic.start(QuorumChoice.DEFAULT);
        await().until(() -> n1.asked.size() > 3);

        assertThat(counts()).isEqualTo("0 succeeded, 5 failed");
        assertThat(traffic.view().failure()).matches("n\\d says: too few replicas");
        nodes.all().forEach(node -> node.refuses = false);
        await().until(n1.values::isEmpty);
    }

    @Test
    void failuresAreOverOnceTheyNoLongerRecur() {
        traffic = new TrafficGenerator(poller, http, 1_000, Duration.ofMillis(20));
        assertThat(traffic.view().state()).isEqualTo("ok");
        nodes.all().getFirst().refuses = true;
        traffic.start(QuorumChoice.DEFAULT);
        await().until(() -> traffic.view().state().equals("failing"));

        nodes.all().getFirst().refuses = false;
        await().until(() -> traffic.view().state().equals("recovered"));
        assertThat(traffic.view().counts().failed()).isPositive();
        traffic.stopAndWait();
    }

    /** The fake nodes do not replicate, so every read through another node misses the write. */
    @Test
    void aKeyIsReadThroughOtherNodesThanItsWriterAndAMissedWriteMakesTheReadOld() {
        traffic = new TrafficGenerator(poller, http, 1_000, Duration.ofMillis(20));
        traffic.start(QuorumChoice.DEFAULT);
        await().until(() -> traffic.view().counts().oldReads() >= 10);

        assertThat(nodes.all().getFirst().asked)
                .contains("PUT traffic/tea")
                .doesNotContain("GET traffic/tea");
        assertThat(nodes.all().subList(1, 3))
                .allSatisfy(node ->
                        assertThat(node.asked)
                                .contains("GET traffic/tea")
                                .doesNotContain("PUT traffic/tea"));
        traffic.stopAndWait();
    }

    @Test
    void aKeyThatItHasWrittenIsWrittenAgainAfterAFailedRead() {
        traffic = new TrafficGenerator(poller, http, 1_000, Duration.ofMillis(20));
        traffic.start(QuorumChoice.DEFAULT);
        await().until(() -> traffic.view().counts().writes() >= 5);

        traffic.choose(new QuorumChoice(9, 1, null)); // the fake nodes refuse this R
        await().until(() -> traffic.view().counts().writes() >= 5);

        assertThat(traffic.view().counts().failedReads()).isGreaterThanOrEqualTo(5);
        assertThat(traffic.view().counts().failedWrites()).isZero();
        traffic.stopAndWait();
    }

    @Test
    void eachSettingBeginsARowAndTheLastFourStay() {
        traffic = new TrafficGenerator(poller, http, 1_000, Duration.ofMillis(20));
        assertThat(traffic.choose(new QuorumChoice(1, 1, null))).isFalse();
        traffic.start(QuorumChoice.DEFAULT);
        for (int rw : new int[] {22, 11, 13, 31, 33}) {
            traffic.choose(new QuorumChoice(rw / 10, rw % 10, null));
            await().until(() -> traffic.view().counts().reads() >= 5);
            assertThat(traffic.view().plain()).isEqualTo(rw == 22);
        }

        assertThat(traffic.view().rows())
                .map(row -> row.setting().label())
                .containsExactly("R=1, W=1", "R=1, W=3", "R=3, W=1", "R=3, W=3");
        traffic.stopAndWait();
    }

    @Test
    void aSettingThatWasOnlyPassedThroughLeavesNoRow() {
        traffic = new TrafficGenerator(poller, http, supervisor);
        traffic.start(new QuorumChoice(1, 2, null));
        traffic.choose(new QuorumChoice(1, 1, null));

        assertThat(traffic.view().rows())
                .map(row -> row.setting().label())
                .containsExactly("R=1, W=1");
    }

    @Test
    void itLeavesTheKeyOfAnotherClientAlone() {
        nodes.all().forEach(node -> node.values.put("traffic/tea", new byte[] {'x'}));
        new TrafficGenerator(poller, http, 10, Duration.ofMillis(100)).start(QuorumChoice.DEFAULT);
        await().until(() -> keys("DELETE").contains(" traffic/color"));

        assertThat(keys("PUT")).contains(" traffic/tea-2").doesNotContain(" traffic/tea");
        assertThat(keys("DELETE")).isEqualTo(keys("PUT"));
    }

    @Test
    void theKeysAreRemovedBeforeTheNodesEnd() {
        new TrafficGenerator(poller, http, supervisor).start(QuorumChoice.DEFAULT);
        await().until(() -> !keys("PUT").isEmpty());
        supervisor.close();

        assertThat(keys("DELETE")).isEqualTo(keys("PUT"));
    }
}
