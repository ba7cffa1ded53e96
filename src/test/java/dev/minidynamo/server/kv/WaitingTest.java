package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.ConditionalRequests;

import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Tests the parameter {@code wait} at one node that allows only eight connections and two
 * concurrent operations.
 */
class WaitingTest {

    private static final ApiOptions SMALL =
            new ApiOptions(
                    new ApiOptions.Limits(1 << 20, 2, 1 << 20, 8),
                    ApiOptions.Timeouts.DEFAULT,
                    QuorumMode.SLOPPY,
                    TestNode.OPEN);

    private static TestNode node;

    private final List<RawHttp.Kept> connections = new ArrayList<>();

    @BeforeAll
    static void start() {
        node = TestNode.withCarts(SMALL);
    }

    @AfterAll
    static void stop() {
        node.close();
        assertThat(node.bugs).isEmpty();
    }

    @AfterEach
    void disconnect() throws IOException {
        for (RawHttp.Kept connection : connections) {
            connection.close();
        }
    }

    private static RawHttp.Answer get(String target, String headers) throws IOException {
        return RawHttp.send(node.port(), "GET", target, headers, new byte[0]);
    }

    private static void put(String key) throws IOException {
        byte[] value = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
        assertThat(RawHttp.send(node.port(), "PUT", "/kv/" + key, "", value).status())
                .isEqualTo(204);
        node.signal(key);
    }

    private static String has(String etag) {
        return "If-None-Match: " + etag + "\r\n";
    }

    private RawHttp.Kept connect(TestNode at) throws IOException {
        connections.add(new RawHttp.Kept(at.port()));
        return connections.getLast();
    }

    private RawHttp.Kept begin(TestNode at, String target, String headers) throws IOException {
        int before = at.waitingClients();
        RawHttp.Kept connection = connect(at);
        connection.send("GET " + target + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n");
        await().pollDelay(Duration.ZERO).until(() -> at.waitingClients() > before);
        return connection;
    }

    @ParameterizedTest
    @CsvSource({
        "/kv/a?r=1, a, 200",
        "/kv?key=b, b, 200",
        "/kv?prefix=c&values=true, c, 200",
        "/kv?start=d&end=e&reverse=true, d, 200",
        "/kv/cart/e?r=1, cart/e, 300"
    })
    void anAnswerIsHeldUntilItChangesOrTheTimeIsOver(String target, String key, int status)
            throws IOException {
        put(key);
        put(key);
        String etag = get(target, "").header("ETag");
        assertThat(get(target, has(etag)).status()).isEqualTo(304);
        assertThat(get(target + "&wait=60", "").status())
                .as("without a condition")
                .isEqualTo(status);

        RawHttp.Kept unchanged = begin(node, target + "&wait=30", has(etag));
        // This read ends after the first read of the waiting client. Otherwise, advancing the clock
        // could make that read time out.
        get(target, "");
        node.advance(Duration.ofSeconds(30));
        RawHttp.Answer late = unchanged.answer(true);
        RawHttp.Kept waiting = begin(node, target + "&wait=60", has(etag));
        put(key);
        RawHttp.Answer changed = waiting.answer();

        assertThat(late.status()).isEqualTo(304);
        assertThat(late.header("ETag")).isEqualTo(etag);
        assertThat(changed.status()).isEqualTo(status);
        assertThat(changed.header("ETag"))
                .isNotEqualTo(etag)
                .isEqualTo(get(target, "").header("ETag"));
        assertThat(changed.header("Cache-Control")).isEqualTo("no-store");
    }

    @ParameterizedTest
    @CsvSource({"/kv/f?r=1, f, 200", "/kv?prefix=g, g, 200", "/kv/cart/h?r=1, cart/h, 300"})
    void aTagThatAProxyHasChangedIsHeld(String target, String key, int status) throws IOException {
        put(key);
        put(key);
        String changed = has(get(target, "").header("ETag").replaceFirst("\"$", "-gzip\""));
        assertThat(get(target, changed).status()).isEqualTo(304);

        RawHttp.Kept waiting = begin(node, target + "&wait=60", changed);
        put(key);

        assertThat(waiting.answer().status()).isEqualTo(status);
    }

    @Test
    void anEmptyTagIsNoCondition() throws IOException {
        RawHttp.Kept waiting = begin(node, "/kv/later?wait=60", has("\"\""));
        get("/kv/later", ""); // returns after the waiting client's first read

        put("later");

        assertThat(waiting.answer().status()).isEqualTo(200);
    }

    @Test
    void aClientThatSendsADateIsHeldWhileTheValueHasThisDate() throws IOException {
        put("dated");
        node.setClockForward(Duration.ofSeconds(2)); // The date of the value is now final.
        String since =
                "If-Modified-Since: " + get("/kv/dated", "").header("Last-Modified") + "\r\n";
        assertThat(get("/kv/dated?wait=60", since + has("\"other\"")).status())
                .as("a tag overrides the date")
                .isEqualTo(200);
        RawHttp.Kept waiting = begin(node, "/kv/dated?wait=60", since);
        get("/kv/dated", ""); // returns after the waiting client's first read

        put("dated");

        assertThat(waiting.answer().status()).isEqualTo(200);
    }

    /** A value that was written at 10.3 s has the date 10 until 12 s, and then the date 11. */
    @ParameterizedTest
    @CsvSource({"09, 10400, false", "10, 10400, true", "10, 12000, false", "11, 12000, true"})
    void aDateThatIsNotFinalHoldsAClientOnlyUntilItAdvances(
            String second, long nowMillis, boolean held) {
        HttpFields headers =
                HttpFields.build()
                        .add("If-Modified-Since", "Thu, 01 Jan 1970 00:00:" + second + " GMT");

        assertThat(ConditionalRequests.knowsDate(headers, 10_300, nowMillis)).isEqualTo(held);
    }

    @Test
    void clientsWithDifferentConditionsShareNoAnswer() {
        assertThat(
                        Stream.of(
                                        "If-Match",
                                        "If-None-Match",
                                        "If-Modified-Since",
                                        "If-Unmodified-Since")
                                .map(name ->
                                        KeyResponses.variantOf(HttpFields.build().add(name, "x"))))
                .doesNotHaveDuplicates()
                .doesNotContain(KeyResponses.variantOf(HttpFields.EMPTY));
    }

    @Test
    void theClientsOfOneReadShareAnAnswerOnlyIfTheyAskForTheSameForm() throws IOException {
        put("cart/forms");
        String target = "/kv/cart/forms?wait=60";
        String known = has(get(target, "").header("ETag"));
        String multipart = known + "Accept: multipart/mixed\r\n";
        RawHttp.Kept first = begin(node, target, multipart);
        RawHttp.Kept json = begin(node, target, known);
        RawHttp.Kept second = begin(node, target, multipart);
        get("/kv/cart/forms", ""); // returns after the waiting clients' first reads

        put("cart/forms");

        assertThat(json.answer().header("Content-Type"))
                .isEqualTo("application/vnd.minidynamo.siblings");
        assertThat(first.answer().header("Content-Type"))
                .as("the type, whose boundary is drawn for each answer that is built")
                .startsWith("multipart/mixed")
                .isEqualTo(second.answer().header("Content-Type"));
    }

    @Test
    void aMissingKeyIsNewsOnlyForAClientWithATag() throws IOException {
        assertThat(get("/kv/missing?wait=60", has("\"1-n1\"")).status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /kv/a?wait=61",
        "GET, /kv/a?wait=-1",
        "GET, /kv/a?wait=5s",
        "GET, /kv?wait=",
        "GET, /kv/a?wait=1&explain=true",
        "PUT, /kv/a?wait=1"
    })
    void aWrongWaitIsNamed(String method, String target) throws IOException {
        RawHttp.Answer answer = RawHttp.send(node.port(), method, target, "", new byte[0]);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains("wait");
    }

    @Test
    void tooManyClientsAreRefusedWhileOtherRequestsGoOnAndDisplaceNoneOfThem() throws IOException {
        List<RawHttp.Kept> waiting = new ArrayList<>();
        for (int i = 0; i < SMALL.limits().maxWaiting(); i++) {
            waiting.add(begin(node, "/kv/wanted?wait=60", ""));
        }
        RawHttp.Answer refused = get("/kv/wanted?wait=60", "");
        for (int i = 0; i < SMALL.limits().maxConnections(); i++) {
            connect(node);
        }

        put("wanted");

        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.text())
                .contains(
                        "is overloaded: it is at its limit of 6 clients that wait for a change. Ask"
                                + " another node, or leave out wait.");
        for (RawHttp.Kept client : waiting) {
            assertThat(client.answer().status()).isEqualTo(200);
        }
        assertThat(get("/kv/wanted?wait=60", "").status()).as("the places are free").isEqualTo(200);
    }

    @Test
    void aNodeThatStopsAnswersFirst() throws IOException {
        try (TestNode stopping = TestNode.withCarts()) {
            RawHttp.Kept waiting = begin(stopping, "/kv/a?wait=60", "");

            stopping.endServing();

            assertThat(waiting.answer().status()).isEqualTo(404);
        }
    }
}
