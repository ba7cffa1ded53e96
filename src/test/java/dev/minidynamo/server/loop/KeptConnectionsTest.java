package dev.minidynamo.server.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.web.ApiOptions;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Requests over kept connections. */
@Tag("slow")
class KeptConnectionsTest {

    private static final int OPERATIONS = 4;
    private static final int SHORT_BODY_MILLIS = 1_000;
    private static final int LONG_BODY_MILLIS = 60_000;

    private static TestNode shared;

    private TestNode node = shared;

    @BeforeAll
    static void start() {
        shared = newNode(LONG_BODY_MILLIS);
    }

    @AfterAll
    static void stop() {
        shared.close();
    }

    private static TestNode newNode(int bodyMillis) {
        ApiOptions.Limits bounds = new ApiOptions.Limits(1 << 20, OPERATIONS, 2 << 20, 1_000);
        ApiOptions.Timeouts times = new ApiOptions.Timeouts(2_000, 20_000, bodyMillis, 0);
        return TestNode.alone(new ApiOptions(bounds, times, QuorumMode.SLOPPY, TestNode.OPEN));
    }

    @AfterEach
    void reset() {
        node.replica.silent = false;
        node.replica.always = null;
        if (node != shared) {
            node.close();
        }
        assertThat(node.bugs).isEmpty();
    }

    private RawHttp.Kept connect() throws IOException {
        return new RawHttp.Kept(node.port());
    }

    private String request(String method, String uri, String headers, String body) {
        String length =
                body.isEmpty() && !method.equals("PUT") && !method.equals("POST")
                        ? ""
                        : "Content-Length: " + body.length() + "\r\n";
        return method
                + " "
                + uri
                + " HTTP/1.1\r\nHost: localhost:"
                + node.port()
                + "\r\n"
                + headers
                + length
                + "\r\n"
                + body;
    }

    private static RawHttp.Answer send(RawHttp.Kept connection, String request) throws IOException {
        connection.send(request);
        return connection.answer();
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /kv/absent, 404",
        "GET, /kv/there, 200",
        "GET, /kv/typed, 200",
        "GET, /kv/, 400",
        "GET, /kv/a%2, 400",
        "GET, /kv/.., 400",
        "GET, /kv/a/%2e/b, 400",
        "GET, /kv//there, 404",
        "GET, /kv/%74here, 200",
        "PUT, /kv/put, 204",
        "DELETE, /kv/there, 204",
        "POST, /kv/there, 405",
        "HEAD, /kv/there, 200",
    })
    void aParameterThatChangesNothingChangesNothing(String method, String uri, int status)
            throws IOException {
        String body = method.equals("PUT") || method.equals("POST") ? "v" : "";
        List<RawHttp.Answer> answers = new ArrayList<>();
        for (String parameter : List.of("", "?timeout=2000")) {
            try (RawHttp.Kept connection = connect()) {
                send(connection, request("PUT", "/kv/there", "", "value"));
                String type = "Content-Type: text/plain;charset=utf-8\r\n";
                send(connection, request("PUT", "/kv/typed", type, "value"));
                connection.send(request(method, uri + parameter, "", body));
                answers.add(connection.answer(method.equals("HEAD")));
            }
        }
        assertThat(answers).allMatch(answer -> answer.status() == status);
        assertThat(lasting(answers.getFirst())).isEqualTo(lasting(answers.getLast()));
        assertThat(answers.getFirst().text()).isEqualTo(answers.getLast().text());
    }

    /** Returns the headers of an answer, except those that change from one answer to the next. */
    private static List<String> lasting(RawHttp.Answer answer) {
        return Arrays.stream(answer.head().split("\r\n"))
                .filter(line -> !line.matches("(?i)(Date|ETag|Last-Modified):.*"))
                .sorted()
                .toList();
    }

    @Test
    void aConnectionServesManyRequests() throws IOException {
        try (RawHttp.Kept connection = connect()) {
            for (int i = 0; i < 100; i++) {
                String key = "/kv/k" + i;
                RawHttp.Answer put = send(connection, request("PUT", key, "", "value " + i));
                assertThat(put.status()).isEqualTo(204);
                RawHttp.Answer got = send(connection, request("GET", key, "", ""));
                assertThat(got.text()).isEqualTo("value " + i);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv/", "/kv/?timeout=5", "/kv/a?r=9", "/kv?prefix=a&limit=0", "/no"})
    void aConnectionGoesOnAfterARefusal(String refused) throws IOException {
        try (RawHttp.Kept connection = connect()) {
            for (int i = 0; i < 3; i++) {
                assertThat(send(connection, request("GET", refused, "", "")).status())
                        .isBetween(400, 404);
                assertThat(send(connection, request("PUT", "/kv/a", "", "v")).status())
                        .isEqualTo(204);
            }
        }
    }

    @Test
    void aBodyMayComeInPieces() throws IOException {
        List<String> pieces = List.of("a", "b".repeat(50_000), "c".repeat(149_998), "d");
        String value = String.join("", pieces);
        String whole = request("PUT", "/kv/parts", "", value);
        String read = request("GET", "/kv/parts", "", "");
        try (RawHttp.Kept writer = connect();
                RawHttp.Kept reader = connect()) {
            send(writer, read); // the node now watches this connection
            writer.send(whole.substring(0, whole.length() - value.length()));
            for (String piece : pieces) {
                // One thread serves both connections, so once this read is answered, the node has
                // received the previous piece.
                assertThat(send(reader, read).status()).isEqualTo(404);
                writer.send(piece);
            }
            assertThat(writer.answer().status()).isEqualTo(204);
            assertThat(send(reader, read).text()).isEqualTo(value);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 30, 60})
    void aHeadMayComeInPieces(int first) throws IOException {
        String whole = request("PUT", "/kv/pieces", "", "value");
        try (RawHttp.Kept connection = connect()) {
            connection.send(whole.substring(0, first));
            assertThat(connection.ended()).isFalse();
            RawHttp.Answer put = send(connection, whole.substring(first));
            assertThat(put.status()).isEqualTo(204);
            assertThat(send(connection, request("GET", "/kv/pieces", "", "")).text())
                    .isEqualTo("value");
        }
    }

    @Test
    void requestsThatDoNotWaitForAnswersAreAnsweredInTheirOrder() throws IOException {
        try (RawHttp.Kept connection = connect()) {
            connection.send(
                    request("PUT", "/kv/first", "", "1")
                            + request("PUT", "/kv/second", "", "x".repeat(10_000))
                            + request("GET", "/kv/first", "", "")
                            + request("GET", "/kv/second", "", ""));
            assertThat(connection.answer().status()).isEqualTo(204);
            assertThat(connection.answer().status()).isEqualTo(204);
            assertThat(connection.answer().text()).isEqualTo("1");
            assertThat(connection.answer().body()).hasSize(10_000);
        }
    }

    @Test
    void aPipelinedRequestWaitsForTheEarlierAnswer() throws IOException {
        node.replica.silent = true;
        try (RawHttp.Kept connection = connect()) {
            connection.send(request("GET", "/kv/slow", "", ""));
            assertThat(connection.ended()).isFalse();
            connection.send(request("GET", "/kv/refused-at-once?r=9", "", ""));
            assertThat(connection.answer().status()).isEqualTo(503);
            assertThat(connection.answer().status()).isEqualTo(400);
        }
    }

    @Test
    void aSlowReaderGetsAllOfALongValue() throws IOException {
        String value = "0123456789abcdef".repeat(1 << 16);
        try (RawHttp.Kept connection = connect()) {
            send(connection, request("PUT", "/kv/long", "", value));
            int answers = 8;
            CompletableFuture<Void> asked =
                    CompletableFuture.runAsync(() -> askSeveralTimes(connection, answers));
            for (int i = 0; i < answers; i++) {
                assertThat(connection.answer().body()).hasSize(value.length());
            }
            asked.join();
        }
    }

    private void askSeveralTimes(RawHttp.Kept connection, int times) {
        try {
            for (int i = 0; i < times; i++) {
                connection.send(request("GET", "/kv/long", "", ""));
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aFailureIsAProblemDocument() throws IOException {
        node.replica.always = new Reply.Refused(Reply.Reason.DISK_FULL, "no room");
        try (RawHttp.Kept connection = connect()) {
            RawHttp.Answer put = send(connection, request("PUT", "/kv/a", "", "v"));
            assertThat(put.status()).isEqualTo(507);
            assertThat(put.header("Content-Type")).isEqualTo("application/problem+json");
        }
    }

    @Test
    void requestsBeyondTheCapacityOfTheNodeAreRefused() throws IOException {
        node.replica.silent = true;
        List<RawHttp.Kept> held = new ArrayList<>();
        try (RawHttp.Kept connection = connect()) {
            for (int i = 0; i < OPERATIONS; i++) {
                RawHttp.Kept kept = connect();
                held.add(kept);
                kept.send(request("GET", "/kv/held", "", ""));
            }
            await().until(() -> {
                RawHttp.Answer answer = send(connection, request("PUT", "/kv/a", "", "v"));
                return answer.text().contains("overloaded");
            });
            for (RawHttp.Kept kept : held) {
                assertThat(kept.answer().status()).isEqualTo(503);
                kept.close();
            }
            node.replica.silent = false;
            assertThat(send(connection, request("PUT", "/kv/a", "", "v")).status()).isEqualTo(204);
        }
    }

    @Test
    void aSilentConnectionIsClosed() throws IOException {
        node = newNode(LONG_BODY_MILLIS);
        try (RawHttp.Kept silent = connect();
                RawHttp.Kept resting = connect()) {
            send(resting, request("GET", "/kv/a", "", ""));
            await().pollInterval(Duration.ofMillis(500))
                    .until(() -> {
                        // Repeated, because the time counts only from when the node has noticed the
                        // connection.
                        node.advance(Duration.ofMillis(20_000));
                        return silent.ended();
                    });
            assertThat(resting.ended()).isFalse();
            node.advance(Duration.ofMillis(ConnectionLimiter.IDLE_TIMEOUT_MILLIS));
            await().until(resting::ended);
        }
    }

    @Test
    void aBodyThatTakesTooLongIsEnded() throws IOException {
        node = newNode(SHORT_BODY_MILLIS);
        String whole = request("PUT", "/kv/slow", "", "0123456789");
        try (RawHttp.Kept slow = connect()) {
            slow.send(whole.substring(0, whole.length() - 5));
            assertThat(slow.ended()).isFalse();
            slow.send("5");
            RawHttp.Answer answer = slow.answer();
            assertThat(answer.status()).isEqualTo(408);
            assertThat(answer.header("Connection")).isEqualTo("close");
            await().until(slow::ended);
        }
    }

    @Test
    void aTimeoutOfTheNodeIsReported() throws IOException {
        node = newNode(SHORT_BODY_MILLIS);
        node.replica.silent = true;
        try (RawHttp.Kept connection = connect()) {
            String body = "{\"key\":\"a\"}";
            RawHttp.Answer answer = send(connection, request("POST", "/internal/get", "", body));
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.text()).contains("continues it");
        }
    }

    @Test
    void anEndWaitsForWhatIsUnderWay() throws Exception {
        node = newNode(LONG_BODY_MILLIS);
        node.replica.silent = true;
        try (RawHttp.Kept idle = connect();
                RawHttp.Kept busy = connect()) {
            send(idle, request("GET", "/kv/..", "", ""));
            busy.send(request("GET", "/kv/held", "", ""));
            await().until(() -> node.replica.unanswered.get() > 0);
            CompletableFuture<Void> ending = CompletableFuture.runAsync(node::endServing);
            await().until(idle::ended);
            assertThat(busy.answer().status()).isEqualTo(503);
            assertThat(busy.ended()).isTrue();
            ending.get();
        }
    }
}
