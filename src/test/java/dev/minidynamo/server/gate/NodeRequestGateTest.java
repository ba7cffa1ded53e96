package dev.minidynamo.server.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.AcceptQueue;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.web.ApiOptions;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/** Tests over a raw socket which requests the gate lets in. */
class NodeRequestGateTest {

    private static final String SECRET = "Authorization: Bearer s3cret\r\n";
    private static final String NEXT_SECRET = "Authorization: Bearer n3xt\r\n";
    private static final String TOKEN = "Authorization: Bearer t0ken\r\n";
    private static final String PAGE = "http://shop.example";
    private static final String FROM_PAGE = "Origin: " + PAGE + "\r\n";
    private static final String PREFLIGHT =
            "Access-Control-Request-Method: PUT\r\n"
                    + "Access-Control-Request-Headers: authorization\r\n";

    private static TestNode guarded;
    private static TestNode halfOpen;
    private static TestNode open;

    @BeforeAll
    static void start() {
        guarded = node(List.of("s3cret", "n3xt"), List.of("t0ken"));
        halfOpen = node(List.of("s3cret"), List.of()); // as with --insecure
        open = TestNode.alone(TestNode.OPTIONS);
    }

    private static TestNode node(List<String> secrets, List<String> keyTokens) {
        return TestNode.alone(
                new ApiOptions(
                        ApiOptions.Limits.forValueSize(100),
                        ApiOptions.Timeouts.DEFAULT,
                        QuorumMode.SLOPPY,
                        new ApiOptions.Access(
                                secrets, keyTokens, Set.of("proxied.example"), List.of(PAGE))));
    }

    @AfterAll
    static void stop() {
        guarded.close();
        halfOpen.close();
        open.close();
    }

    private static RawHttp.Answer send(
            TestNode node, String method, String target, String headers, String body)
            throws IOException {
        return RawHttp.send(
                node.port(), method, target, headers, body.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "POST,/internal/batch",
        "POST,/internal/get",
        "GET,/internal/keys",
        "GET,/admin/links",
        "GET,/debug/explain/a",
        "GET,/actuator/metrics",
        "GET,/notes",
        "POST,/copies",
        "GET,/copies/hints",
        "GET,/unknown",
        "GET,/kvx",
        "GET,/actuator/health/quorum",
        "GET,/kv/a",
        "PUT,/kv/a",
        "GET,/kv?key=a"
    })
    void withoutItsTokenAnAddressIsClosed(String method, String target) throws IOException {
        RawHttp.Answer answer = send(guarded, method, target, "", "");

        assertThat(answer.status()).isEqualTo(401);
        assertThat(answer.header("WWW-Authenticate")).isEqualTo("Bearer realm=\"Mini Dynamo\"");
        assertThat(answer.text()).contains("the bearer token is missing");
        String wrong = "Authorization: Bearer s3cre\r\n";
        RawHttp.Answer refused = send(guarded, method, target, wrong, "");
        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.header("WWW-Authenticate")).endsWith(", error=\"invalid_token\"");
        assertThat(refused.text()).contains("the bearer token is wrong");
    }

    @ParameterizedTest
    @CsvSource({
        "/kv/a,          DYNAMO_API_TOKEN",
        "/notes,         DYNAMO_API_TOKEN",
        "/internal/keys, DYNAMO_SECRET"
    })
    void aRefusalNamesTheCredentialOfItsPath(String target, String variable) throws IOException {
        assertThat(send(guarded, "GET", target, "", "").text())
                .contains("Authorization: Bearer $" + variable);
    }

    @Test
    void evenAListedOriginEmbedsOnlyValues() throws IOException {
        RawHttp.Answer answer =
                send(guarded, "GET", "/internal/keys", SECRET + "Referer: " + PAGE + "/\r\n", "");

        assertThat(answer.header("Cross-Origin-Resource-Policy")).isEqualTo("same-origin");
        assertThat(answer.header("Content-Security-Policy")).isEqualTo("frame-ancestors 'self'");
    }

    @Test
    void whoMayFrameAValueDoesNotDependOnTheReferrer() throws IOException {
        for (String referrer : List.of("", "Referer: " + PAGE + "/\r\n")) {
            assertThat(send(guarded, "GET", "/kv/a", TOKEN + referrer, "").head())
                    .contains("Content-Security-Policy: frame-ancestors 'self' " + PAGE)
                    .doesNotContain("X-Frame-Options");
        }
    }

    @Test
    void eachTokenOpensItsOwnDoors() throws IOException {
        assertThat(send(guarded, "GET", "/internal/keys", SECRET, "").status()).isEqualTo(200);
        assertThat(send(guarded, "GET", "/internal/keys", NEXT_SECRET, "").status()).isEqualTo(200);
        assertThat(send(guarded, "GET", "/internal/keys", TOKEN, "").status()).isEqualTo(401);
        assertThat(send(guarded, "PUT", "/kv/a", TOKEN, "v").status()).isEqualTo(204);
        assertThat(send(guarded, "GET", "/kv/a", TOKEN, "").text()).isEqualTo("v");
        assertThat(send(guarded, "GET", "/health", "", "").text()).isEqualTo("ok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/internal;x=1/keys",
                "//internal/keys",
                "/%69nternal/keys",
                "/%6Bv/a",
                "/kv%2Fa",
                "/kv;x/a",
                "/internal/batch;x",
                "/debug/explain;x/a",
                "/actuator/health;x",
                "/x/../internal/keys",
                "/./internal/keys",
                "/;x/internal/keys",
                "/internal/./keys",
                "/internal/%2e/keys",
                "/kv/../internal/keys",
                "/kv/..;/internal/keys"
            })
    void noSpellingOfAPathGoesRoundTheGuard(String target) throws IOException {
        assertThat(send(guarded, "GET", target, TOKEN, "").status()).isEqualTo(400);
    }

    @Test
    void aPageOfAnotherOriginIsRefused() throws IOException {
        String foreign = "Origin: http://evil.example\r\n";
        assertThat(send(open, "POST", "/internal/keys", foreign, "").status()).isEqualTo(403);
        assertThat(send(open, "PUT", "/kv/a", foreign, "v").status()).isEqualTo(403);
        String own = "Origin: http://localhost:" + open.port() + "\r\n";
        assertThat(send(open, "PUT", "/kv/a", own, "v").status()).isEqualTo(204);
        String rewritten = "Origin: https://localhost\r\nSec-Fetch-Site: ";
        assertThat(send(open, "PUT", "/kv/a", rewritten + "same-origin\r\n", "v").status())
                .isEqualTo(204);
        assertThat(send(open, "PUT", "/kv/a", rewritten + "same-site\r\n", "v").status())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({
        "open,/internal/keys,403",
        "open,/health,403",
        "open,/kv/a,403",
        "halfOpen,/kv/a,403",
        "halfOpen,/kv,403",
        "halfOpen,/health,200",
        "guarded,/health,200"
    })
    void aNameThatAPageMadeForThisMachineIsRefusedWhereNoTokenIsAskedFor(
            String node, String path, int status) throws IOException {
        TestNode asked = node.equals("open") ? open : node.equals("guarded") ? guarded : halfOpen;
        assertThat(ofHost("rebound.example", asked, path, "").status()).isEqualTo(status);
    }

    @Test
    void aNameThatIsSetIsAccepted() throws IOException {
        assertThat(ofHost("proxied.example", halfOpen, "/kv/none", "").status()).isEqualTo(404);
        assertThat(ofHost("proxied.example:8443", halfOpen, "/kv/none", "").status())
                .isEqualTo(404);
        assertThat(ofHost("other.example", halfOpen, "/kv/none", "").text())
                .contains("other.example", "DYNAMO_HOSTS");
    }

    @Test
    void aClientWithTheTokenMayUseAnyHostName() throws IOException {
        assertThat(ofHost("kv.example", guarded, "/kv/none", TOKEN).status()).isEqualTo(404);
    }

    private static RawHttp.Answer ofHost(String host, TestNode node, String path, String headers)
            throws IOException {
        String message =
                "GET "
                        + path
                        + " HTTP/1.1\r\nHost: "
                        + host
                        + "\r\n"
                        + headers
                        + "Connection: close\r\n\r\n";
        return RawHttp.exchange(node.port(), message.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void theOriginalsFormsShowOneReplica() throws IOException {
        String type = "Content-Type: application/json\r\n";
        assertThat(send(open, "POST", "/internal/get", type, "{\"key\":\"seed\"}").text())
                .isEqualTo("{\"found\":false}");
        String put = "{\"key\":\"seed\",\"value\":\"d29ybGQ=\",\"ts\":77,\"writer_id\":\"n1\"}";
        assertThat(send(open, "POST", "/internal/put", type, put).status()).isEqualTo(200);

        assertThat(send(open, "POST", "/internal/get", type, "{\"key\":\"seed\"}").text())
                .isEqualTo(
                        "{\"found\":true,\"record\":{\"key\":\"seed\",\"value\":\"d29ybGQ=\","
                                + "\"ts\":77,\"writer_id\":\"n1\",\"tombstone\":false}}");
        assertThat(send(open, "POST", "/internal/keys", "", "").text())
                .contains("\"key\":\"seed\"");
    }

    @Test
    void aRecordMayComeAsTheOriginalSentIt() throws IOException {
        String put =
                "{\"record\":{\"key\":\"deep\",\"value\":\"d29ybGQ=\",\"ts\":77,"
                        + "\"writer_id\":\"n1\",\"tombstone\":false}}";
        assertThat(send(open, "POST", "/internal/put", "", put).text())
                .isEqualTo("{\"applied\":true}");
        assertThat(send(open, "POST", "/internal/get", "", "{\"key\":\"deep\"}").text())
                .contains("\"value\":\"d29ybGQ=\",\"ts\":77");
    }

    @Test
    void theOriginalsFormsAreJsonWhateverTheirType() throws IOException {
        String form = "Content-Type: application/x-www-form-urlencoded\r\n";
        String put = "{\"key\":\"curl\",\"value\":\"d29ybGQ=\"}";
        assertThat(send(open, "POST", "/internal/put", form, put).text())
                .isEqualTo("{\"applied\":true}");
        assertThat(send(open, "POST", "/internal/get", form, "{\"key\":\"curl\"}").text())
                .contains("\"value\":\"d29ybGQ=\"");
        assertThat(send(open, "POST", "/internal/keys", form, "{\"prefix\":\"cu\"}").text())
                .contains("\"key\":\"curl\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "null|JSON object",
                "{\"key\":\"a\",\"ts\":-5}|ts is -5",
                "{\"key\":\"a\",\"value\":\"*\"}|Base64",
            })
    void aWrongRecordIsRefused(String body, String sentence) throws IOException {
        RawHttp.Answer answer = send(open, "POST", "/internal/put", "", body);
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains(sentence);
    }

    @Test
    void theValueOfARecordIsBounded() throws IOException {
        String value = Base64.getEncoder().encodeToString(new byte[101]);
        String body = "{\"key\":\"big\",\"value\":\"" + value + "\"}";
        assertThat(send(guarded, "POST", "/internal/put", SECRET, body).status()).isEqualTo(413);
        String padded = "{\"key\":\"big\"" + " ".repeat(20_000) + "}";
        for (String path : List.of("/internal/put", "/internal/get", "/internal/keys")) {
            assertThat(send(guarded, "POST", path, SECRET, padded).status()).isEqualTo(413);
        }
    }

    @Test
    void aRefusedRecordMayBeRepeatedLater() throws IOException {
        open.replica.always = new Reply.Refused(Reply.Reason.CLOCK_AHEAD, "600 ms");
        try {
            RawHttp.Answer answer = send(open, "POST", "/internal/put", "", "{\"key\":\"a\"}");
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.header("Retry-After")).isEqualTo("1");
        } finally {
            open.replica.always = null;
        }
    }

    @Test
    void linkFaultsAreSetAndHealed() throws IOException {
        String type = "Content-Type: application/json\r\n";
        RawHttp.Answer refused =
                send(open, "POST", "/admin/links", type, "{\"peer\":\"n7\",\"drop\":true}");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("n7");
        assertThat(send(open, "GET", "/admin/links", "", "").text()).isEqualTo("{\"links\":{}}");
        assertThat(send(open, "DELETE", "/admin/links", "", "").status()).isEqualTo(200);
    }

    @Test
    void aBodyThatIsNoJsonIsTheCallersMistake() throws IOException {
        String type = "Content-Type: application/json\r\n";
        RawHttp.Answer answer = send(open, "POST", "/internal/get", type, "nonsense");
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
    }

    @Test
    void whatIsNoBatchIsRefused() throws IOException {
        RawHttp.Answer answer = send(open, "POST", "/internal/batch", "", "hello");
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains("malformed message");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /kv/a b HTTP/1.1", "GET /kv/%zz HTTP/1.1", "GET /kv/%00 HTTP/1.1"})
    void whatTheServerRefusesIsAProblemDocumentToo(String line) throws IOException {
        String message = line + "\r\nHost: localhost\r\nConnection: close\r\n\r\n";
        RawHttp.Answer answer =
                RawHttp.exchange(open.port(), message.getBytes(StandardCharsets.US_ASCII));
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv/a", "/kv?key=a", "/internal/batch", "/health"})
    void theTokenOfARequestIsNotRepeated(String path) throws IOException {
        String token = path.startsWith("/kv") ? TOKEN : SECRET;
        RawHttp.Answer answer = send(guarded, "TRACE", path, token, "");
        assertThat(answer.status()).isEqualTo(405);
        assertThat(answer.text()).doesNotContain("Bearer");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"Chunked|204|200", "gzip, chunked|501|404"})
    void aValueIsStoredOnlyIfItsTransferCodingIsDecoded(String coding, int written, int read)
            throws IOException {
        String path = "/kv/coded" + written;
        try (RawHttp.Kept client = new RawHttp.Kept(open.port())) {
            client.send(
                    "PUT %s HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: %s\r\n\r\n1\r\nv\r\n0\r\n\r\n"
                            .formatted(path, coding));
            assertThat(client.answer().status()).isEqualTo(written);
        }
        assertThat(send(open, "GET", path, "", "").status()).isEqualTo(read);
    }

    @Test
    void aRefusedClientNeedNotSendItsBody() throws IOException {
        for (String path : List.of("/kv/a", "/internal/put")) {
            String head =
                    "POST "
                            + path
                            + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100000\r\n\r\n";
            try (RawHttp.Kept connection = new RawHttp.Kept(guarded.port())) {
                connection.send(head);
                assertThat(connection.answer().status()).isEqualTo(401);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET,/health,16385",
        "PUT,/kv/a,101",
        "DELETE,/kv/a,101",
        "POST,/copies,131073",
        "POST,/admin/links,16585",
        "POST,/internal/batch,99999999999"
    })
    void aBodyThatIsTooLargeIsRefusedBeforeItIsSent(String method, String path, long bytes)
            throws IOException {
        String head = "%s %s HTTP/1.1\r\nHost: localhost\r\n%sContent-Length: %d\r\n\r\n";
        String token = path.matches("/(kv|copies).*") ? TOKEN : SECRET;
        try (RawHttp.Kept connection = new RawHttp.Kept(guarded.port())) {
            connection.send(head.formatted(method, path, token, bytes));
            assertThat(connection.answer().status()).isEqualTo(413);
        }
    }

    @ParameterizedTest
    @CsvSource({"/internal/put,2000000", "/internal/batch,20000000"})
    void unfinishedBodiesTakeOnlyTheMemoryOfTheirRoute(String path, int bytes) throws IOException {
        String head =
                "POST %s HTTP/1.1\r\n"
                        + "Host: localhost\r\n"
                        + "Expect: 100-continue\r\n"
                        + "Content-Length: %d\r\n\r\n";
        List<RawHttp.Kept> unfinished = new ArrayList<>();
        try {
            int status;
            do {
                unfinished.add(new RawHttp.Kept(open.port()));
                unfinished.getLast().send(head.formatted(path, bytes));
                status = unfinished.getLast().answer().status();
                assertThat((long) unfinished.size() * bytes)
                        .isLessThan(Runtime.getRuntime().maxMemory() / 3);
            } while (status == 100);
            assertThat(status).isEqualTo(503);
            assertThat(send(open, "PUT", "/kv/large", "", "v".repeat(1 << 20)).status())
                    .isEqualTo(204);
        } finally {
            for (RawHttp.Kept client : unfinished) {
                client.close();
            }
        }
        await().until(() -> send(open, "POST", path, "", " ".repeat(bytes)).status() == 400);
    }

    @Test
    void aPageOfAListedOriginNeedsTheTokenExceptForItsPreflight() throws IOException {
        RawHttp.Answer preflight = send(guarded, "OPTIONS", "/kv/a", FROM_PAGE + PREFLIGHT, "");
        assertThat(preflight.status()).isEqualTo(200);
        assertThat(preflight.header("Access-Control-Allow-Headers"))
                .containsIgnoringCase("Authorization");
        assertThat(preflight.head()).doesNotContain("Allow-Credentials");

        RawHttp.Answer refused = send(guarded, "PUT", "/kv/a", FROM_PAGE, "v");
        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.header("Access-Control-Allow-Origin")).isEqualTo(PAGE);
        assertThat(send(guarded, "PUT", "/kv/a", FROM_PAGE + TOKEN, "v").status()).isEqualTo(204);
    }

    @ParameterizedTest
    @CsvSource({
        "PUT,/kv/page,1,204",
        "PUT,/kv/page,101,413",
        "GET,/kv,0,200",
        "OPTIONS,/kv,0,200",
        "GET,/kv/none,0,404",
        "GET,/kv/a?r=9,0,400",
        "POST,/kv/a,0,405"
    })
    void aPageOfAListedOriginCanReadEveryAnswer(String method, String target, int bytes, int status)
            throws IOException {
        RawHttp.Answer answer = send(halfOpen, method, target, FROM_PAGE, "v".repeat(bytes));

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.head()).containsOnlyOnce("Allow-Origin: " + PAGE);
        assertThat(answer.header("Access-Control-Expose-Headers")).isEqualTo("*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/health", "/notes", "/copies/hints"})
    void aListedOriginOpensNoOtherRoute(String path) throws IOException {
        RawHttp.Answer answer = send(halfOpen, "GET", path, FROM_PAGE, "");

        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.head()).doesNotContain("Access-Control");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://shop-example", PAGE + ":81", PAGE + ".example", "null"})
    void theRefusalOfAnotherOriginNamesTheSetting(String origin) throws IOException {
        String from = "Origin: " + origin + "\r\n";
        for (RawHttp.Answer answer :
                List.of(
                        send(halfOpen, "PUT", "/kv/a", from, "v"),
                        send(guarded, "OPTIONS", "/kv/a", from + PREFLIGHT, ""))) {
            assertThat(answer.status()).isEqualTo(403);
            assertThat(answer.text()).contains("--origins");
            assertThat(answer.head()).doesNotContain("Access-Control");
        }
    }

    /**
     * The request is repeated many times, because two threads handle it, so a race between them
     * would show only sometimes.
     */
    @Test
    void anUnknownPathIsRefusedEachTime() throws IOException {
        try (RawHttp.Kept connection = new RawHttp.Kept(open.port())) {
            for (int i = 0; i < 300; i++) {
                connection.send("GET /no HTTP/1.1\r\nHost: localhost\r\n\r\n");
                RawHttp.Answer answer = connection.answer();
                assertThat(answer.status()).isEqualTo(404);
                assertThat(answer.text()).contains("there is no resource at /no");
            }
        }
    }

    @Test
    void aChunkedBodyThatIsTooLargeGetsItsAnswerEvenAfterA100Continue() throws IOException {
        try (RawHttp.Kept client = new RawHttp.Kept(open.port())) {
            client.send(
                    "PUT /kv/a HTTP/1.1\r\n"
                            + "Host: localhost\r\n"
                            + "Expect: 100-continue\r\n"
                            + "Transfer-Encoding: chunked\r\n\r\n");
            assertThat(client.answer().status()).isEqualTo(100);
            String mebibyte = "100000\r\n" + "v".repeat(1 << 20) + "\r\n";
            for (int i = 0; i < 40; i++) { // more than the buffers of the sockets hold
                client.send(mebibyte);
            }
            client.send("0\r\n\r\n");

            RawHttp.Answer answer = client.answer();
            assertThat(answer.status()).isEqualTo(413);
            assertThat(answer.text()).contains("\"maxValueBytes\":1048576");
        }
    }

    @Test
    void aClientThatWaitsForA100ContinueIsRefusedAndToldToClose() throws IOException {
        try (RawHttp.Kept client = new RawHttp.Kept(open.port())) {
            client.send(
                    "PUT /kv/a HTTP/1.1\r\n"
                            + "Host: localhost\r\n"
                            + "Expect: 100-continue\r\n"
                            + "Content-Length: 99999999\r\n\r\n");

            RawHttp.Answer answer = client.answer();
            assertThat(answer.status()).isEqualTo(413);
            assertThat(answer.header("Connection")).isEqualTo("close");
            await().until(client::ended);
        }
    }

    @Test
    void aUrlThatJettyCannotParseGetsAdviceAndAnAnnouncedClose() throws IOException {
        try (RawHttp.Kept client = new RawHttp.Kept(open.port())) {
            client.send("GET /kv/a%00b HTTP/1.1\r\nHost: localhost\r\n\r\n");

            RawHttp.Answer answer = client.answer();
            assertThat(answer.status()).isEqualTo(400);
            assertThat(answer.header("Connection")).isEqualTo("close");
            assertThat(answer.text()).contains("%00", "/kv?key=");
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems shorten the queue")
    void asManyClientsAsANodeServesCanConnectAtOnce() {
        assertThatNoException().isThrownBy(() -> AcceptQueue.fill(halfOpen.application(), 512));
    }
}
