package dev.minidynamo.dashboard;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.http.Fault;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.process.ControlAccessFilter;
import dev.minidynamo.dashboard.process.ControlAccessFilter.Guarded;
import dev.minidynamo.server.http.RawRequest;

import jakarta.servlet.ServletOutputStream;

import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** What real nodes cannot be made to do on demand. {@code KeyProxyIT} has the rest. */
class KeyProxyControllerTest {

    private static final String CLOSED_PORT = "127.0.0.1:1";
    private static final WireMockServer NODE =
            new WireMockServer(
                    options()
                            .bindAddress("127.0.0.1")
                            .dynamicPort()
                            .http2PlainDisabled(true)
                            .containerThreads(40));

    @BeforeAll
    static void start() {
        NODE.start();
    }

    @AfterAll
    static void stop() {
        NODE.stop();
    }

    @BeforeEach
    void answerWithNoContent() {
        NODE.resetAll();
        NODE.stubFor(any(anyUrl()).willReturn(aResponse().withStatus(204)));
    }

    @Test
    void aWriteThatReachedNoNodeGoesToTheNext() throws Exception {
        assertThat(send(proxy(Guarded.OPEN_DASHBOARD, CLOSED_PORT, node()), "PUT").getStatus())
                .isEqualTo(204);
    }

    @Test
    void aWriteThatMayHaveArrivedIsNotRepeated() throws Exception {
        NODE.stubFor(any(anyUrl()).willReturn(aResponse().withFault(Fault.RANDOM_DATA_THEN_CLOSE)));

        MockHttpServletResponse response =
                send(proxy(Guarded.OPEN_DASHBOARD, node(), node()), "PUT");

        assertThat(response.getStatus()).isEqualTo(502);
        assertThat(response.getContentAsString()).contains("may still take effect");
        assertThat(NODE.getAllServeEvents()).hasSize(1);
    }

    @Test
    void withoutANodeTheAnswerSaysSo() throws Exception {
        MockHttpServletResponse response = send(proxy(Guarded.OPEN_DASHBOARD, CLOSED_PORT), "GET");

        assertThat(response.getStatus()).isEqualTo(503);
        assertThat(response.getContentAsString()).contains("no node is up");
    }

    @Test
    void anOpenDashboardAddsNoTokenAndALockedOneReplacesTheSecret() throws Exception {
        send(proxy(Guarded.OPEN_DASHBOARD, node()), "GET");
        assertThat(lastRequest().getHeader("Authorization")).isEqualTo("Bearer of the client");
        assertThat(lastRequest().containsHeader("Cookie")).isFalse();

        send(proxy(Guarded.LOCKED_DASHBOARD, node()), "GET");
        assertThat(lastRequest().header("Authorization").values()).containsExactly("Bearer token");
    }

    @Test
    void tooManyRequestsAtOnceAreRefused() throws Exception {
        NODE.stubFor(any(anyUrl()).willReturn(aResponse().withFixedDelay(30_000)));
        KeyProxyController proxy = proxy(Guarded.OPEN_DASHBOARD, node());
        ExecutorService clients = Executors.newCachedThreadPool();
        try {
            for (int i = 0; i < KeyProxyController.MAX_REQUESTS; i++) {
                var _ = clients.submit(() -> send(proxy, "GET"));
            }
            await().until(() -> NODE.getAllServeEvents().size() == KeyProxyController.MAX_REQUESTS);

            MockHttpServletResponse response = send(proxy, "GET");

            assertThat(response.getStatus()).isEqualTo(503);
            assertThat(response.getContentAsString()).contains("at most 16 requests");
        } finally {
            clients.shutdownNow();
        }
    }

    @Test
    void aForwardedPrefixDoesNotChangeTheKey() throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest("PUT", "/db/kv/kv/abc");
        request.setContextPath("/db");
        request.setAttribute(
                RawRequest.ATTRIBUTE,
                new RawRequest("PUT", "/kv/kv/abc", null, HttpFields.EMPTY, new byte[1]));

        proxy(Guarded.OPEN_DASHBOARD, node()).passOn(request, new MockHttpServletResponse());

        assertThat(lastRequest().getUrl()).isEqualTo("/kv/kv/abc");
    }

    @Test
    void aClientThatDoesNotReadHoldsUpOnlyLargeValues() throws Exception {
        NODE.stubFor(
                any(anyUrl())
                        .willReturn(
                                aResponse()
                                        .withBody(
                                                new byte[KeyProxyController.MAX_RESPONSE_BYTES])));
        KeyProxyController proxy = proxy(Guarded.OPEN_DASHBOARD, node());
        List<Integer> meanwhile = new ArrayList<>();
        MockHttpServletResponse unread =
                new MockHttpServletResponse() {
                    @Override
                    public ServletOutputStream getOutputStream() {
                        assertThatNoException()
                                .isThrownBy(() -> {
                                    meanwhile.add(send(proxy, "GET").getStatus());
                                    answerWithNoContent();
                                    meanwhile.add(send(proxy, "GET").getStatus());
                                });
                        return super.getOutputStream();
                    }
                };

        proxy.passOn(new MockHttpServletRequest("GET", "/kv/a"), unread);

        assertThat(meanwhile).containsExactly(503, 204);
    }

    private static String node() {
        return "127.0.0.1:" + NODE.port();
    }

    private static LoggedRequest lastRequest() {
        return NODE.getAllServeEvents().getFirst().getRequest();
    }

    private static KeyProxyController proxy(Guarded guarded, String... addresses) {
        List<NodeSnapshot> nodes =
                Stream.of(addresses)
                        .map(address -> {
                            NodeSnapshot node = mock(NodeSnapshot.class, RETURNS_DEEP_STUBS);
                            when(node.view().address()).thenReturn(address);
                            return node;
                        })
                        .toList();
        ClusterPoller poller = mock(ClusterPoller.class, RETURNS_DEEP_STUBS);
        when(poller.snapshot().toAsk()).thenReturn(nodes);
        return new KeyProxyController(
                poller,
                new NodeClient("secret", "token", null),
                new ControlAccessFilter(guarded, List.of("secret"), Set.of()));
    }

    private static MockHttpServletResponse send(KeyProxyController proxy, String method)
            throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest(method, "/kv/a");
        request.addHeader("Authorization", "Bearer of the client");
        request.addHeader("Cookie", "session=1");
        MockHttpServletResponse response = new MockHttpServletResponse();
        proxy.passOn(request, response);
        return response;
    }
}
