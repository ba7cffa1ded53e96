package dev.minidynamo.dashboard.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;
import dev.minidynamo.dashboard.gate.ControlAccessFilter.ServerKind;
import dev.minidynamo.dashboard.gate.DashboardRequestGate;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.model.NodeId;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * Tests the proxy with stub nodes, in situations that real nodes cannot produce on demand. {@code
 * KeyProxyIT} tests it with real nodes.
 */
@Tag("slow")
class KeyProxyHandlerTest {
    /** A value that is too large to fit into the socket buffers between a node and a client. */
    private static final byte[] LARGE = new byte[32 << 20];

    private static final String PAGE = "http://shop.example";
    private static final String FROM_PAGE = "Origin: " + PAGE + "\r\n";
    private static final String PREFLIGHT =
            "Access-Control-Request-Method: PUT\r\n"
                    + "Access-Control-Request-Headers: authorization\r\n";

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<HttpExchange> received = new CopyOnWriteArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private volatile List<NodeProcessView> nodes = List.of();
    private ServerKind guarded = ServerKind.OPEN_DASHBOARD;
    private boolean readOnly;
    private Duration readTimeout = Duration.ofMinutes(1);
    private String contextPath = "/";
    private KeyProxyHandler proxy;
    private int port;

    private interface Behaviour {
        void answer(HttpExchange exchange) throws IOException, InterruptedException;
    }

    @AfterEach
    void stop() throws Exception {
        end.countDown();
        for (AutoCloseable one : opened.reversed()) {
            one.close();
        }
    }

    @Test
    void aWriteThatReachedNoNodeGoesToTheNextWithItsValue() throws Exception {
        start(dead(), echoing());
        String value = "0123456789".repeat(20_000);

        RawHttp.Answer answer = send("PUT", "/kv/a", "", value);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text()).isEqualTo(value);
        assertThat(answer.head()).containsOnlyOnce("Content-Security-Policy: sandbox");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT", "DELETE"})
    void aWriteThatMayHaveArrivedIsNotRepeated(String method) throws Exception {
        start(node(HttpExchange::close), echoing());
        RawHttp.Answer dropped = send(method, "/kv/a", "", "");
        ask(silent(), echoing());
        RawHttp.Answer unanswered = send(method, "/kv/a?timeout=1", "", "");

        for (RawHttp.Answer answer : List.of(dropped, unanswered)) {
            assertThat(answer.status()).isEqualTo(502);
            assertThat(answer.text()).contains("may still take effect");
        }
        assertThat(received).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"PUT, /kv/a", "DELETE, /kv/a", "POST, /kv", "OPTIONS, /kv"})
    void theDeadlineReachesTheNodeAndItsTimeComesBack(String method, String target)
            throws Exception {
        start(
                dead(),
                node(exchange -> {
                    exchange.getResponseHeaders().set("Dynamo-Time", "1000");
                    exchange.sendResponseHeaders(204, -1);
                }));

        RawHttp.Answer answer = send(method, target, "Dynamo-Deadline: 3500\r\n", "");

        assertThat(lastHeader("Dynamo-Deadline")).containsExactly("3500");
        assertThat(answer.header("Dynamo-Time")).isEqualTo("1000");
    }

    @Test
    void aBatchThatMayHaveArrivedIsNotRepeated() throws Exception {
        start(node(HttpExchange::close), echoing());

        assertThat(send("POST", "/kv", "", "{}").status()).isEqualTo(502);
        assertThat(received).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "Delete", "get", "POST"})
    void aMethodThatANodeWouldRefuseIsNotPassedOn(String method) throws Exception {
        start(echoing());

        assertThat(send(method, "/kv/a", "", "v").status()).isEqualTo(405);
        assertThat(received).isEmpty();
    }

    @Test
    void theHeaderConnectionRemovesNoHeaderThatANodeChecks() throws Exception {
        start(echoing());

        send(
                "PUT",
                "/kv/a",
                "Connection: Origin, If-Match\r\nOrigin: http://other.example\r\nIf-Match: *\r\n",
                "v");

        assertThat(lastHeader("Origin")).containsExactly("http://other.example");
        assertThat(lastHeader("If-Match")).containsExactly("*");
    }

    @Test
    void aSilentNodeCostsAReadItsTimeoutAndLessThanASecond() throws Exception {
        start(silent(), echoing());

        // A busy machine can delay some attempts, but a wrong timeout would delay all of them.
        await().atMost(Duration.ofMinutes(1)).until(() -> millisOfARead() < 1300);
    }

    private long millisOfARead() throws IOException {
        long began = System.nanoTime();
        assertThat(send("GET", "/kv/a?r=1&timeout=300", "", "").status()).isEqualTo(200);
        long millis = Duration.ofNanos(System.nanoTime() - began).toMillis();
        assertThat(millis).isGreaterThanOrEqualTo(300);
        return millis;
    }

    @Test
    void theHeadersOfAnUnfinishedResponseAreNotMixedWithThoseOfTheNextNode() throws Exception {
        NodeProcessView unfinished =
                node(exchange -> {
                    exchange.getResponseHeaders().add("ETag", "\"first\"");
                    exchange.sendResponseHeaders(200, 100);
                    exchange.getResponseBody().flush();
                    end.await();
                });
        start(unfinished, echoing());

        RawHttp.Answer answer = send("GET", "/kv/a?timeout=1", "", "");

        assertThat(received).hasSize(2);
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.head()).doesNotContain("first").containsOnlyOnce("Date:");
    }

    @Test
    void aNodeThatFallsSilentWithinAValueEndsTheConnection() throws Exception {
        NodeProcessView unfinished =
                node(exchange -> {
                    exchange.sendResponseHeaders(200, 100);
                    exchange.getResponseBody().write(new byte[10]);
                    exchange.getResponseBody().flush();
                    end.await();
                });
        start(unfinished, echoing());

        RawHttp.Answer answer = begin("/kv/a?timeout=1").answer();

        assertThat(answer.header("Content-Length")).isEqualTo("100");
        assertThat(answer.body()).hasSize(10);
        assertThat(received).hasSize(1);
    }

    @Test
    void withoutANodeTheAnswerSaysWhy() throws Exception {
        start();
        assertThat(send("GET", "/kv/a", "", "").text()).contains("no node is up");
        ask(dead());
        assertThat(send("PUT", "/kv/a", "", "").text()).contains("no node is up");
        ask(silent());
        RawHttp.Answer answer = send("GET", "/kv/a?timeout=1", "", "");

        assertThat(answer.text()).contains("no node answered in time");
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.header("Retry-After")).isEqualTo("1");
    }

    @Test
    void aNodeWithTooManyRequestsIsLeftOutAndHoldsUpNoOtherNode() throws Exception {
        NodeProcessView paused = silent();
        start(paused);
        for (int i = 1; i <= 2 * KeyProxyHandler.MAX_CONNECTIONS; i++) {
            begin("/kv/a?timeout=60000");
            if (i == KeyProxyHandler.MAX_CONNECTIONS) {
                await().until(() -> received.size() == KeyProxyHandler.MAX_CONNECTIONS);
            }
        }
        // The short request below checks whether the queue is full. It may overtake one of the long
        // requests, take its place in the queue, and then time out. So each attempt first adds
        // another long request.
        await().until(() -> {
            begin("/kv/a?timeout=60000");
            return send("GET", "/kv/a?timeout=1", "", "").text().contains("too many");
        });

        ask(paused, echoing());
        assertThat(send("PUT", "/kv/a?timeout=60000", "", "v").text()).isEqualTo("v");
    }

    @Test
    void requestsThatWaitHaveALimitAndConnectionsOfTheirOwn() throws Exception {
        start(
                node(exchange -> {
                    if (String.valueOf(exchange.getRequestURI().getQuery()).contains("wait")) {
                        end.await();
                    }
                    exchange.sendResponseHeaders(204, -1);
                }));
        for (int i = 1; i <= KeyProxyHandler.MAX_WAITING; i++) {
            begin("/kv/a?wait=60");
            int begun = i;
            if (i % 64 == 0) {
                await().until(() -> received.size() == begun);
            }
        }

        assertThat(send("GET", "/kv/a?wait=60", "", "").text())
                .contains("512 clients wait at the dashboard");
        assertThat(send("GET", "/kv/a", "", "").status()).isEqualTo(204);
        end.countDown();
        await().until(() -> send("GET", "/kv/a?wait=60", "", "").status() == 204);
    }

    @Test
    void theConditionalWritesOfABusyKeyHoldUpNoOtherKey() throws Exception {
        start(
                node(exchange -> {
                    if (exchange.getRequestURI().toString().contains("busy")) {
                        end.await();
                    }
                    exchange.sendResponseHeaders(204, -1);
                }));
        String condition = "If-Match: *\r\n";
        int passedOn = KeyProxyHandler.MAX_WRITES_PER_KEY + KeyProxyHandler.MAX_CONNECTIONS;
        for (int i = 1; i <= passedOn + 20; i++) {
            String target = i % 2 == 0 ? "/kv/busy?timeout=60000" : "/kv?key=busy&timeout=60000";
            begin("DELETE", target, condition);
            int begun = Math.min(i, passedOn);
            if (i % 64 == 0 || i == passedOn) {
                await().until(() -> received.size() == begun);
            }
        }

        assertThat(send("GET", "/kv/other", "", "").status()).isEqualTo(204);
        // Finished writes do not make their key busy.
        for (int i = 0; i < 2 * KeyProxyHandler.MAX_WRITES_PER_KEY; i++) {
            assertThat(send("PUT", "/kv/other", condition, "v").status()).isEqualTo(204);
        }
    }

    @Test
    void theNextNodeGetsOnlyTheRestOfAWait() throws Exception {
        start(silent(), echoing());

        assertThat(send("GET", "/kv/a?timeout=1&wait=1", "", "").status()).isEqualTo(200);

        assertThat(received).hasSize(2);
        assertThat(received.getLast().getRequestURI().getQuery()).isEqualTo("timeout=1&wait=0");
    }

    @Test
    void aWaitingRequestLeavesAFailedNodeForOneThatIsUpNow() throws Exception {
        NodeProcessView holder = silent();
        start(holder, silent());
        RawHttp.Kept client = begin("/kv/a?timeout=60000&wait=60");
        await().until(() -> received.size() == 1);

        ask(echoing());
        proxy.moveWaitingRequestsFromFailedNodes();

        await().until(() -> received.size() == 2);
        assertThat(client.answer().status()).isEqualTo(200);
        assertThat(received).hasSize(2);
    }

    @Test
    void aWaitingRequestStaysWhileItsNodeIsUpAndEndsWhenNoNodeIs() throws Exception {
        NodeProcessView holder = silent();
        start(holder);
        RawHttp.Kept client = begin("/kv/a?timeout=60000&wait=60");
        await().until(() -> received.size() == 1);

        ask(echoing(), holder);
        proxy.moveWaitingRequestsFromFailedNodes();
        ask();
        proxy.moveWaitingRequestsFromFailedNodes();

        assertThat(client.answer().text()).contains("no node is up");
        assertThat(received).hasSize(1);
    }

    @Test
    void anAnswerThatHasBegunIsNotCutOffWhenItsNodeFails() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        start(
                node(exchange -> {
                    exchange.sendResponseHeaders(200, LARGE.length + 1);
                    exchange.getResponseBody().write(LARGE);
                    begun.countDown();
                    end.await();
                    exchange.getResponseBody().write(0);
                }));
        RawHttp.Kept client = begin("/kv/a?wait=60");
        FutureTask<RawHttp.Answer> answer = new FutureTask<>(client::answer);
        Thread.startVirtualThread(answer);
        begun.await();

        ask(echoing());
        proxy.moveWaitingRequestsFromFailedNodes();
        end.countDown();

        assertThat(answer.get().body().length).isEqualTo(LARGE.length + 1);
    }

    @Test
    void slowClientsBlockNoOthersAndCauseNoNodeTimeout() throws Exception {
        NodeProcessView large = large(new CountDownLatch(1));
        start(large);
        List<RawHttp.Kept> stalled =
                List.of(begin("/kv/a?timeout=500"), begin("/kv/a?timeout=500"));
        await().until(() -> received.size() == 2);

        // This read takes longer than the timeout of the two stalled requests, so they would have
        // failed by now if waiting for a client counted as silence of the node.
        ask(silent(), large);
        assertThat(begin("/kv/a?timeout=1000").answer().body().length).isEqualTo(LARGE.length);

        for (RawHttp.Kept client : stalled) {
            assertThat(client.answer().body().length).isEqualTo(LARGE.length);
        }
    }

    @Test
    void aClientThatDoesNotReadInTimeIsDisconnected() throws Exception {
        readTimeout = Duration.ofMillis(200);
        CountDownLatch aborted = new CountDownLatch(1);
        start(large(aborted));
        RawHttp.Kept stalled = begin("/kv/a?timeout=1");

        await().until(() -> aborted.getCount() == 0);

        assertThat(stalled.answer().body().length).isLessThan(LARGE.length);
    }

    @Test
    void anOpenDashboardChecksOnlyTheHostAndAddsNoToken() throws Exception {
        start(echoing());

        send("PUT", "/kv/a", "Authorization: Bearer mine\r\nCookie: session=1\r\n", "v");
        RawHttp.Answer rebound =
                RawHttp.exchange(
                        port, "GET /kv/a HTTP/1.0\r\nHost: other.example\r\n\r\n".getBytes(UTF_8));

        assertThat(rebound.status()).isEqualTo(403);
        assertThat(received).hasSize(1);
        assertThat(lastHeader("Authorization")).containsExactly("Bearer mine");
        assertThat(lastHeader("Cookie")).isNull();
        assertThat(lastHeader("Content-Type")).isNull();
    }

    @Test
    void aLockedDashboardTakesTheSecretOrTheTokenAndSendsTheToken() throws Exception {
        guarded = ServerKind.LOCKED_DASHBOARD;
        start(echoing());
        String password =
                "Authorization: Basic %s\r\n"
                        .formatted(Base64.getEncoder().encodeToString(":secret".getBytes(UTF_8)));

        assertThat(send("GET", "/kv/a", "", "").text()).contains("401", "Bearer $DYNAMO_API_TOKEN");
        assertThat(send("GET", "/kv/a", "Authorization: Bearer guess\r\n", "").status())
                .isEqualTo(401);
        assertThat(send("PUT", "/kv/a", password + "Origin: http://other.example\r\n", "").status())
                .isEqualTo(403);
        assertThat(received).isEmpty();

        String own = "Origin: http://localhost:%d\r\n".formatted(port);
        for (String headers :
                List.of(
                        "Authorization: Bearer secret\r\n",
                        "Authorization: Bearer token\r\n",
                        password + own)) {
            assertThat(send("PUT", "/kv/a", headers, "").status()).isEqualTo(200);
            assertThat(lastHeader("Authorization")).containsExactly("Bearer token");
            assertThat(lastHeader("Origin")).isNull();
        }
    }

    @Test
    void aReadOnlyDashboardPassesOnOnlyReads() throws Exception {
        readOnly = true;
        start(echoing());

        assertThat(send("PUT", "/kv/a", "", "v").status()).isEqualTo(403);
        assertThat(send("DELETE", "/kv/a", "", "").text()).contains("--read-only");
        assertThat(received).isEmpty();
        assertThat(send("GET", "/kv/a", "", "").status()).isEqualTo(200);
    }

    @Test
    void aPageOfAListedOriginCanReadTheAnswerAfterANodeHasFailed() throws Exception {
        start(dead(), echoing());
        RawHttp.Answer ofNext = send("PUT", "/kv/a", FROM_PAGE, "v");
        assertThat(lastHeader("Origin")).isNull();
        ask(node(HttpExchange::close));
        RawHttp.Answer unknown = send("PUT", "/kv/a", FROM_PAGE, "v");

        assertThat(List.of(ofNext.status(), unknown.status())).containsExactly(200, 502);
        for (RawHttp.Answer answer : List.of(ofNext, unknown)) {
            assertThat(answer.head())
                    .containsOnlyOnce("Allow-Origin: " + PAGE)
                    .contains("Expose-Headers: *");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OPEN_DASHBOARD, http://shop.example/, cross-origin",
        "OPEN_DASHBOARD, http://shop.example:81/, same-origin",
        "OPEN_DASHBOARD, http://shop.example.other.example/, same-origin",
        "OPEN_DASHBOARD, http://other.example/http://shop.example/, same-origin",
        "LOCKED_DASHBOARD, http://shop.example/, same-origin"
    })
    void onlyAPageOfAListedOriginMayEmbedAValue(ServerKind kind, String page, String policy)
            throws Exception {
        guarded = kind;
        start(dead(), echoing());

        RawHttp.Answer answer =
                send(
                        "GET",
                        "/kv/a",
                        "Authorization: Bearer secret\r\nReferer: " + page + "\r\n",
                        "");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.head())
                .containsOnlyOnce("Resource-Policy")
                .contains("Resource-Policy: " + policy);
    }

    @Test
    void aLockedDashboardAsksAPageOfAListedOriginForTheSecret() throws Exception {
        guarded = ServerKind.LOCKED_DASHBOARD;
        start(echoing());

        assertThat(send("OPTIONS", "/kv/a", FROM_PAGE + PREFLIGHT, "").status()).isEqualTo(200);
        assertThat(
                        send("OPTIONS", "/kv/a", "Origin: http://other.example\r\n" + PREFLIGHT, "")
                                .text())
                .contains("--origins");
        assertThat(send("PUT", "/kv/a", FROM_PAGE, "v").status()).isEqualTo(401);
        assertThat(
                        send("PUT", "/kv/a", FROM_PAGE + "Authorization: Bearer secret\r\n", "v")
                                .status())
                .isEqualTo(200);
    }

    @Test
    void neitherTheContextPathNorAForwardedPrefixChangesTheKey() throws Exception {
        contextPath = "/lab";
        start(echoing());

        send("PUT", "/lab/kv/kv/a%2Fb?w=1", "X-Forwarded-Prefix: /db\r\n", "v");

        assertThat(received.getLast().getRequestURI()).hasToString("/kv/kv/a%2Fb?w=1");
        assertThat(send("GET", "/kv/a", "", "").status()).isEqualTo(404);
    }

    private void start(NodeProcessView... first) throws Exception {
        ask(first);
        proxy =
                new KeyProxyHandler(
                        () -> nodes,
                        new NodeClient("secret", "token", null),
                        new ControlAccessFilter(guarded, List.of("secret"), Set.of()),
                        readOnly,
                        readTimeout);
        Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
        ServletContextHandler servlets = new ServletContextHandler(contextPath);
        server.setHandler(servlets);
        new DashboardRequestGate(servlets, proxy, List.of(PAGE)).install(server);
        server.start();
        opened.add(server::stop);
        port = server.getURI().getPort();
    }

    private void ask(NodeProcessView... inOrder) {
        nodes = Stream.of(inOrder).toList();
    }

    private NodeProcessView echoing() throws IOException {
        return node(exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        });
    }

    private NodeProcessView silent() throws IOException {
        return node(_ -> end.await());
    }

    private NodeProcessView large(CountDownLatch aborted) throws IOException {
        return node(exchange -> {
            exchange.sendResponseHeaders(200, LARGE.length);
            try {
                for (int at = 0; at < LARGE.length; at += 1 << 16) {
                    exchange.getResponseBody().write(LARGE, at, 1 << 16);
                }
            } catch (IOException closed) {
                aborted.countDown();
            }
        });
    }

    /** A port that was only free a moment ago could be given to a stub, or to the proxy itself. */
    private static NodeProcessView dead() {
        return at(1);
    }

    private NodeProcessView node(Behaviour behaviour) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 1000);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(
                "/",
                exchange -> {
                    received.add(exchange);
                    try (exchange) {
                        behaviour.answer(exchange);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
        server.start();
        opened.add(() -> server.stop(0));
        return at(server.getAddress().getPort());
    }

    private static NodeProcessView at(int port) {
        return new NodeProcessView(
                new NodeId("n1"), "127.0.0.1:" + port, ProcessState.UP, null, 0, null, 0, "", true);
    }

    private List<String> lastHeader(String name) {
        return received.getLast().getRequestHeaders().get(name);
    }

    private RawHttp.Kept begin(String target) throws IOException {
        return begin("GET", target, "");
    }

    private RawHttp.Kept begin(String method, String target, String headers) throws IOException {
        RawHttp.Kept client = new RawHttp.Kept(port);
        opened.add(client);
        client.send(method + " " + target + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n");
        return client;
    }

    private RawHttp.Answer send(String method, String target, String headers, String body)
            throws IOException {
        return RawHttp.send(port, method, target, headers, body.getBytes(UTF_8));
    }
}
