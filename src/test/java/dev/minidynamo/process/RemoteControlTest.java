package dev.minidynamo.process;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.delete;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.control.LinkChange;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.TrafficGenerator;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A console's side of the agent's HTTP control, and the link rules of nodes. */
class RemoteControlTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeClient HTTP = new NodeClient("hush", null, null);
    private static final String UP =
            "{\"id\":\"n1\",\"state\":\"UP\",\"pid\":4711,\"sinceMillis\":5,\"exitStatus\":null,\"restarts\":2,\"note\":\"\"}";

    private final WireMockServer server =
            new WireMockServer(WireMockConfiguration.options().dynamicPort());

    @BeforeAll
    static void findTheShell() {
        ExternalProgram.SHELL.require();
    }

    /** WireMock's first answer can take longer than the product waits for a node. */
    @BeforeEach
    void startAndWarmUp() throws IOException {
        server.start();
        server.stubFor(post("/warm-up").willReturn(aResponse().withStatus(204)));
        HTTP.send("POST", address(), "/warm-up", null, Map.of(), Duration.ofMinutes(1));
        server.resetAll();
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private String address() {
        return "127.0.0.1:" + server.port();
    }

    private RemoteNodeControl node(@Nullable String agent) {
        return new RemoteNodeControl(
                new ClusterConfig.Member(N1, address(), "", agent),
                new NodeClient("hush", null, null),
                event -> {});
    }

    /** Two nodes, of which n2 answers nothing. */
    private ClusterConfig cluster() {
        List<ClusterConfig.Member> members =
                List.of(
                        new ClusterConfig.Member(N1, address(), "", null),
                        new ClusterConfig.Member(N2, "127.0.0.1:1", "", null));
        return new ClusterConfig("c", members, 1, 1, 1, 1);
    }

    private static LinkChange only(LinkFaultRequest cut) {
        return new LinkChange(LinkChange.Kind.CUT, List.of(cut));
    }

    private ControlService control(ProcessSupervisor supervisor) {
        String status =
                JsonMapping.MAPPER.writeValueAsString(SampleReports.with(Map.of("node", "n1")));
        server.stubFor(WireMock.get("/debug/status").willReturn(WireMock.okJson(status)));
        ClusterPoller poller = new ClusterPoller(cluster(), supervisor, HTTP);
        EventTimeline timeline = new EventTimeline(supervisor);
        EventStreamHub hub =
                new EventStreamHub(
                        poller, timeline, new TrafficGenerator(poller, HTTP, supervisor));
        return new ControlService(supervisor, HTTP, hub, poller, timeline);
    }

    private ControlService control() {
        return control(ProcessSupervisor.ofAgents(cluster(), HTTP));
    }

    @Test
    void theStateIsWhatTheAgentSays() {
        server.stubFor(get("/agent/nodes/n1").willReturn(okJson(UP)));
        RemoteNodeControl node = node(address());

        node.tick();

        NodeProcessView view = node.view();
        assertThat(view.state()).isEqualTo(ProcessState.UP);
        assertThat(view.pid()).isEqualTo(4711);
        assertThat(view.restarts()).isEqualTo(2);
        assertThat(view.controllable()).isTrue();
    }

    @Test
    void anAgentWhoseSystemCannotPauseSaysSo() {
        String onWindows = UP.replace("\"note\"", "\"pausable\":false,\"note\"");
        server.stubFor(get("/agent/nodes/n1").willReturn(okJson(onWindows)));
        RemoteNodeControl node = node(address());

        node.tick();

        assertThat(node.view().pausable()).isFalse();
    }

    @Test
    @Tag("slow")
    void anUnfinishedAnswerOfTheAgentTimesOut() {
        server.stubFor(get("/slow").willReturn(okJson(UP).withChunkedDribbleDelay(2, 60_000)));
        NodeClient http = new NodeClient(null, null, null);
        Duration limit = Duration.ofMillis(500);

        assertThatThrownBy(() -> http.send("GET", address(), "/slow", null, Map.of(), limit))
                .isInstanceOf(HttpTimeoutException.class)
                .hasMessageContaining("500 ms");
    }

    @Test
    void anActionGoesToTheAgentWithTheSecret() {
        server.stubFor(post("/agent/nodes/n1/kill").willReturn(okJson(UP.replace("UP", "KILLED"))));

        assertThat(node(address()).act(Action.KILL).state()).isEqualTo(ProcessState.KILLED);

        server.verify(
                postRequestedFor(urlEqualTo("/agent/nodes/n1/kill"))
                        .withHeader("Authorization", equalTo("Bearer hush")));
    }

    @Test
    void aRefusalOfTheAgentKeepsItsSentence() {
        server.stubFor(
                post("/agent/nodes/n1/resume")
                        .willReturn(
                                aResponse()
                                        .withStatus(409)
                                        .withBody("{\"detail\":\"n1 is up, not paused.\"}")));

        assertThatThrownBy(() -> node(address()).act(Action.RESUME))
                .isInstanceOf(ControlException.class)
                .hasMessage("n1 is up, not paused.");
    }

    @Test
    void aSilentAgentDoesNotMakeItsNodeCountAsDead() {
        server.stubFor(get("/health").willReturn(WireMock.ok("ok")));
        RemoteNodeControl node = node("127.0.0.1:1");

        node.tick();

        assertThat(node.view().state()).isEqualTo(ProcessState.UP);
        assertThat(node.view().note()).isEqualTo("The agent of n1 at 127.0.0.1:1 does not answer.");
        assertThat(node.view().controllable()).isFalse();
        assertThatThrownBy(() -> node.act(Action.KILL))
                .hasMessage("The agent of n1 at 127.0.0.1:1 does not answer.");
    }

    @Test
    void aNodeWithoutAnAgentCannotBeControlled() {
        RemoteNodeControl node = node(null);
        node.tick();
        assertThat(node.view().state()).isEqualTo(ProcessState.UNKNOWN);
        assertThatThrownBy(() -> node.act(Action.PAUSE))
                .hasMessage("nodes.json has no agent for n1, so the dashboard cannot control it.");
    }

    @Test
    void aCutLinkIsARuleAtBothEndsAndCountsIfOneEndTookIt() {
        server.stubFor(WireMock.get("/admin/links").willReturn(WireMock.okJson("{}")));
        server.stubFor(post("/admin/links").willReturn(aResponse().withStatus(204)));

        control().changeLinks(only(new LinkFaultRequest(N1, N2, true, 0, 0, 30)));

        server.verify(
                postRequestedFor(urlEqualTo("/admin/links"))
                        .withHeader("Authorization", equalTo("Bearer hush"))
                        .withRequestBody(
                                WireMock.equalToJson(
                                        "{\"peer\":\"n2\",\"drop\":true,\"delayMillis\":0,\"lossPercent\":0,\"seconds\":30}")));
    }

    @Test
    void healingNamesTheNodesThatDidNotAnswer() {
        server.stubFor(delete("/admin/links").willReturn(aResponse().withStatus(204)));

        assertThat(control().clearLinkFaults())
                .containsExactly("n2 did not answer (connection refused).");
    }

    @Test
    void healingDoesNotBlameANodeThatIsJustStarting() {
        server.stubFor(delete("/admin/links").willReturn(aResponse().withStatus(500)));

        List<NodeLaunchSpec> n2 =
                List.of(new NodeLaunchSpec(N2, "127.0.0.1:1", List.of("sleep", "60")));
        try (ProcessSupervisor supervisor =
                ProcessSupervisor.ofProcesses(
                        Membership.of(cluster()),
                        n2,
                        new ChildProcessStarter(command -> command),
                        HTTP,
                        (node, line) -> {},
                        null)) {
            supervisor.updateMembers(Membership.of(cluster()));
            supervisor.start();

            assertThat(control(supervisor).clearLinkFaults())
                    .containsExactly("n1 answered with status 500.");
        }
    }

    @Test
    void aNodeWithoutFaultInjectionSaysSo() {
        server.stubFor(post("/admin/links").willReturn(aResponse().withStatus(404)));
        assertThatThrownBy(() ->
                        control().changeLinks(only(new LinkFaultRequest(N1, N2, true, 0, 0, 30))))
                .hasMessage(
                        "n1 was started without fault injection. n2 did not answer (connection"
                                + " refused).");
    }

    @Test
    void aLinkFaultOutsideTheLimitsIsRefused() {
        assertThatThrownBy(() -> new LinkFaultRequest(N1, N2, true, 0, 0, 0))
                .hasMessage("seconds is 0; it must be 1 to 600.");
        assertThatThrownBy(() -> new LinkFaultRequest(N1, N2, true, 10, 101, 5))
                .hasMessage("lossPercent is 101; it must be 0 to 100.");
        assertThatThrownBy(() -> new LinkFaultRequest(N1, N1, true, 0, 0, 5))
                .hasMessage("a and b must be two different nodes.");
        NodeId n9 = new NodeId("n9");
        assertThatThrownBy(() ->
                        control().changeLinks(only(new LinkFaultRequest(N1, n9, true, 0, 0, 5))))
                .isInstanceOf(ControlException.class)
                .hasMessage("There is no node n9.");
    }
}
