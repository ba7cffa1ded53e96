package dev.minidynamo.dashboard.scenario;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.serverError;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.stubbing.Scenario.STARTED;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import com.github.tomakehurst.wiremock.stubbing.StubMapping;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.control.FaultWaiter;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.TrafficGenerator;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** The temporary settings that a scenario sends to the nodes, and their reset. */
@Tag("slow")
class RunningClusterTest {

    private static final String HINTS = "/admin/hints";
    private static final String ANTI_ENTROPY = "/admin/anti-entropy";

    private final List<WireMockServer> nodes =
            Stream.of("n1", "n2")
                    .map(id -> new WireMockServer(WireMockConfiguration.options().dynamicPort()))
                    .toList();

    private ProcessSupervisor supervisor;
    private RunningCluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) {
        nodes.forEach(WireMockServer::start);
        nodes.forEach(node -> node.stubFor(any(anyUrl()).willReturn(okJson("{}"))));
        for (int i = 0; i < nodes.size(); i++) {
            String status =
                    JsonMapping.MAPPER.writeValueAsString(
                            SampleReports.with(Map.of("node", "n" + (i + 1))));
            nodes.get(i).stubFor(get("/debug/status").willReturn(okJson(status)));
        }
        ClusterConfig config =
                new ClusterConfig("demo", List.of(member("n1", 0), member("n2", 1)), 1, 2, 1, 1);
        supervisor = ProcessSupervisor.ofAgents(config, new NodeClient(null, null, null));
        supervisor.start();
        await().until(() ->
                supervisor.views().stream().allMatch(v -> v.state() == ProcessState.UP));
        NodeClient http = new NodeClient(null, null, null);
        ClusterPoller poller = new ClusterPoller(config, supervisor, http);
        EventTimeline timeline = new EventTimeline(supervisor);
        EventStreamHub hub =
                new EventStreamHub(
                        poller, timeline, new TrafficGenerator(poller, http, supervisor));
        ControlService control = new ControlService(supervisor, http, hub, poller, timeline);
        cluster =
                new RunningCluster(
                        poller,
                        supervisor,
                        http,
                        control,
                        new FaultWaiter(poller, control, http),
                        new AddedNodeFile(folder));
    }

    private ClusterConfig.Member member(String id, int index) {
        String address = "127.0.0.1:" + nodes.get(index).port();
        return new ClusterConfig.Member(new NodeId(id), address, "", null);
    }

    @AfterEach
    void stop() {
        supervisor.close();
        nodes.forEach(WireMockServer::stop);
    }

    private static List<String> bodiesSentTo(WireMockServer node, String path) {
        return node.findAll(postRequestedFor(urlEqualTo(path))).stream()
                .map(order -> order.getBodyAsString())
                .toList();
    }

    @Test
    void temporarySettingsExpireAfterTenMinutes() throws Exception {
        cluster.setAntiEntropyEnabled(false);
        cluster.setHintDeliveryEnabled(false);
        for (WireMockServer node : nodes) {
            assertThat(bodiesSentTo(node, ANTI_ENTROPY))
                    .containsOnly("{\"enabled\":false,\"seconds\":600}");
            assertThat(bodiesSentTo(node, HINTS)).containsOnly("{\"paused\":true,\"seconds\":600}");
        }
    }

    @Test
    void healingResetsTemporarySettingsAndDoesNotResendThem() throws Exception {
        cluster.setAntiEntropyEnabled(false);
        cluster.heal(_ -> {});
        cluster.resendSettings();
        for (WireMockServer node : nodes) {
            assertThat(bodiesSentTo(node, ANTI_ENTROPY).getLast()).contains("\"seconds\":0");
            assertThat(bodiesSentTo(node, HINTS).getLast()).contains("\"seconds\":0");
        }
    }

    @Test
    void aScenarioBeginsOnlyWhenTheClusterIsSettled() throws Exception {
        String unsaved =
                JsonMapping.MAPPER.writeValueAsString(
                        SampleReports.with(Map.of("node", "n2", "unsaved", true)));
        StubMapping behind =
                nodes.getLast().stubFor(get("/debug/status").willReturn(okJson(unsaved)));
        FutureTask<Void> begin =
                new FutureTask<>(() -> {
                    cluster.begin(_ -> {});
                    return null;
                });
        Thread.ofPlatform().start(begin);

        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        begin.isDone()
                                || nodes.getLast()
                                                .findAll(
                                                        getRequestedFor(
                                                                urlEqualTo("/debug/status")))
                                                .size()
                                        > 20);
        assertThat(begin).isNotDone();

        nodes.getLast().removeStub(behind);
        begin.get();
    }

    @Test
    void aCutIsRenewedUntilTheScenarioEndsIt() throws Exception {
        cluster.cutOff("n1");
        cluster.renewFaults();
        cluster.clearLinkFaults();
        cluster.renewFaults();
        assertThat(bodiesSentTo(nodes.getFirst(), "/admin/links")).hasSize(2);
    }

    /** The nodes may run with {@code --mode=strict}. */
    @Test
    void aSloppyWriteAsksForItsMode() {
        cluster.write("n1", "tea", "green", QuorumChoice.SLOPPY);

        assertThat(nodes.getFirst().getAllServeEvents())
                .map(event -> event.getRequest().getUrl())
                .anyMatch(url -> url.startsWith("/kv") && url.contains("mode=sloppy"));
    }

    @Test
    void aRefusedSettingIsSentAgain() throws Exception {
        nodes.getFirst()
                .stubFor(
                        post(HINTS)
                                .inScenario("hints")
                                .whenScenarioStateIs(STARTED)
                                .willReturn(serverError())
                                .willSetStateTo("taken"));
        cluster.setHintDeliveryEnabled(false);
        assertThat(bodiesSentTo(nodes.getFirst(), HINTS)).hasSize(2);
    }

    @Test
    void whereNoNodeCanBeAddedAScenarioSaysSo() {
        assertThat(cluster.nextNode()).isEmpty();
        assertThatExceptionOfType(ScenarioFailedException.class)
                .isThrownBy(cluster::join)
                .withMessageStartingWith("This dashboard cannot start nodes");
    }

    @Test
    void oneNodeThatRefusesASettingDoesNotStopTheHealingOfOthers() {
        nodes.getFirst().stubFor(post(HINTS).willReturn(serverError()));
        assertThatExceptionOfType(ScenarioFailedException.class)
                .isThrownBy(() -> cluster.heal(_ -> {}))
                .withMessage("n1 answered with status 500.");
        for (WireMockServer node : nodes) {
            node.verify(postRequestedFor(urlEqualTo(HINTS)));
            node.verify(postRequestedFor(urlEqualTo(ANTI_ENTROPY)));
        }
    }
}
