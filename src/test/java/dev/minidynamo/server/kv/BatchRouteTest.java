package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.AnswerReader;
import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code POST /kv} and {@code GET /kv?values=true} at one node. */
class BatchRouteTest {

    private static final String GOOD = "{\"key\":\"good\",\"value\":\"1\"}\n";
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.withCarts();
    }

    @AfterAll
    static void stop() {
        node.close();
        assertThat(node.bugs).isEmpty();
    }

    @AfterEach
    void reset() {
        node.replica.override = request -> null;
        node.replica.cells.clear();
        node.clusterAheadMillis = 0;
    }

    private static RawHttp.Answer post(String target, String headers, String lines)
            throws IOException {
        return RawHttp.send(
                node.port(), "POST", target, headers, lines.getBytes(StandardCharsets.UTF_8));
    }

    private static RawHttp.Answer post(String lines) throws IOException {
        return post("/kv", "", lines);
    }

    private static JsonNode json(RawHttp.Answer answer) {
        return JsonMapper.shared().readTree(answer.body());
    }

    private static JsonNode list(String query) throws IOException {
        return json(RawHttp.send(node.port(), "GET", "/kv?" + query, "", new byte[0]));
    }

    private static List<String> outcomes(RawHttp.Answer answer) {
        return json(answer)
                .path("results")
                .valueStream()
                .map(result ->
                        result.path("status").asInt() + " " + result.path("outcome").asString())
                .toList();
    }

    @Test
    void eachLineHasItsOwnResult() throws IOException {
        long expiry = System.currentTimeMillis() + 60_123;
        RawHttp.Answer answer =
                post(
                        """
                        {"key":"a","value":"é","contentType":"text/plain","expiresAtMillis":%d}
                        {"key":"a","get":true}
                        {"key":"a","delete":true}
                        {"key":"a","get":true}
                        {"keyEncoded":"%%FF","valueBase64":"AP8="}
                        {"keyEncoded":"%%FF","get":true}
                        {"key":"old","value":"x","expiresAtMillis":1500000000000}
                        """
                                .formatted(expiry));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(outcomes(answer))
                .containsExactly(
                        "204 written",
                        "200 found",
                        "204 written",
                        "404 not found",
                        "204 written",
                        "200 found",
                        "204 expired");
        JsonNode results = json(answer).path("results");
        assertThat(results.get(1).toString())
                .contains(
                        "\"value\":\"é\",\"contentType\":\"text/plain\",\"expiresAtMillis\":"
                                + expiry);
        assertThat(results.get(5).toString())
                .contains("\"keyEncoded\":\"%FF\"", "\"valueBase64\":\"AP8=\"");
        assertThat(node.replica.cells).doesNotContainKey(Key.utf8("old"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/x-www-form-urlencoded",
                "multipart/form-data; boundary=x",
                "text/plain; charset=none"
            })
    void theTypeOfTheBodyDoesNotMatter(String type) throws IOException {
        RawHttp.Answer answer =
                post(
                        "/kv?w=1",
                        "Content-Type: " + type + "\r\n",
                        "{\"key\":\"a\",\"value\":\"100%&+\"}");
        assertThat(outcomes(answer)).containsExactly("204 written");
    }

    @Test
    void aCartIsReplacedWithTheContextOfAResult() throws IOException {
        RawHttp.Answer both =
                post(
                        """
                        {"key":"cart/a","values":[{"value":"milk"},{"value":"tea"}]}
                        {"key":"cart/a","get":true}
                        """);
        assertThat(outcomes(both)).containsExactly("204 written", "300 found");
        assertThat(list("values=true").at("/keys/0/values").toString())
                .isEqualTo("[{\"value\":\"milk\"},{\"value\":\"tea\"}]");
        String context = json(both).at("/results/1/context").asString();
        post("{\"key\":\"cart/a\",\"value\":\"both\",\"context\":\"%s\"}".formatted(context));
        assertThat(list("values=true").at("/keys/0/value").asString()).isEqualTo("both");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"value\":\"1\"}|needs a \"key\"",
                "{\"key\":\"\",\"value\":\"1\"}|the key has 0 bytes",
                "{\"key\":\"a\",\"value\":\"1\",\"get\":true}|can only store, delete or get",
                "{\"key\":\"a\",\"delete\":\"yes\"}|is not true or false",
                "{\"key\":\"a\",\"delete\":false}|needs a \"value\"",
                "{\"key\":\"a\",\"value\":\"1\",\"age\":5}|\"age\" is unknown",
                "{\"key\":\"a\",\"value\":\"1\",\"expiresAtMillis\":0}|before 2001",
                "{\"key\":\"a\",\"value\":\"1\",\"contentType\":\"é\"}|printable ASCII",
                "{\"key\":\"a\",\"values\":[{\"value\":\"1\"},{\"value\":\"2\"}]}|keeps several"
                        + " values",
                "{\"key\":\"cart/a\",\"delete\":true}|read the key first",
                "{\"key\":\"cart/a\",\"delete\":true,\"context\":\"x\"}|from a read of this key",
                "{\"key\":\"a\",|invalid JSON",
            })
    void anInvalidLineIsNamedAndNothingIsStored(String line, String why) throws IOException {
        assertRefused(post(GOOD + "\n" + line), 400, 3, why);
    }

    private static void assertRefused(RawHttp.Answer answer, int status, int line, String why) {
        assertThat(answer.status()).isEqualTo(status);
        assertThat(json(answer).path("line").asInt()).isEqualTo(line);
        assertThat(json(answer).path("detail").asString()).startsWith("line " + line).contains(why);
        assertThat(node.replica.cells).isEmpty();
    }

    @Test
    void everySizeHasALimit() throws IOException {
        String large = "{\"key\":\"a\",\"value\":\"%s\"}\n".formatted("x".repeat((1 << 20) + 1));
        assertRefused(post(GOOD + large), 413, 2, "the limit is 1048576");
        assertRefused(post(GOOD.repeat(10_001)), 413, 10_001, "at most 10000 lines");
        RawHttp.Answer tooLong = post(large.repeat(4));
        assertThat(tooLong.status()).isEqualTo(413);
        assertThat(tooLong.text()).contains("a batch has at most 4194304 bytes");
        assertThat(post("").status()).isEqualTo(400);
    }

    @Test
    void aFailedLineNeverHidesBehindASuccess() throws IOException {
        node.replica.override =
                request ->
                        request instanceof Request.Write write
                                        && write.key().equals(Key.utf8("bad"))
                                ? new Reply.Refused(Reply.Reason.OVERLOADED, "planted")
                                : null;
        String bad = GOOD.replace("good", "bad");
        RawHttp.Answer answer = post(bad + GOOD + bad);
        assertThat(answer.status()).isEqualTo(503);
        assertThat(outcomes(answer))
                .containsExactly("503 indeterminate", "204 written", "503 not attempted");
        assertThat(json(answer).path("detail").asString()).startsWith("2 of 3 lines");

        node.replica.override = request -> new Reply.Refused(Reply.Reason.DISK_FULL, "planted");
        assertThat(post(GOOD).status()).isEqualTo(507);
    }

    @Test
    void aFullCartDoesNotClaimThatNothingWasStored() throws IOException {
        node.replica.override =
                request ->
                        request instanceof Request.Write write && write.cell() instanceof Siblings
                                ? new Reply.Refused(Reply.Reason.CONFLICT, "the cart is full")
                                : null;
        RawHttp.Answer answer = post(GOOD + GOOD.replace("good", "cart/full"));
        assertThat(answer.status()).isEqualTo(503);
        assertThat(outcomes(answer)).containsExactly("204 written", "409 conflict");
    }

    @Test
    void aFormOfAnotherSiteIsRefused() throws IOException {
        String headers = "Origin: http://other.example\r\nContent-Type: text/plain\r\n";
        assertThat(post("/kv", headers, GOOD).status()).isEqualTo(403);
        assertThat(node.replica.cells).isEmpty();
    }

    @Test
    void theNodeSaysWhichKeysAreCarts() throws IOException {
        assertThat(RawHttp.send(node.port(), "OPTIONS", "/kv", "", new byte[0]).text())
                .contains("\"maxBatchLines\":10000", "\"siblings\":[\"cart/\"]");
    }

    @Test
    void aPostToAKeyIsNoBatch() throws IOException {
        assertThat(post("/kv/a", "", GOOD).status()).isEqualTo(405);
        assertThat(post("/kv?key=a", "", GOOD).status()).isEqualTo(405);
    }

    @Test
    void aListHasValuesOnlyIfItAsksForThem() throws IOException {
        post(GOOD + "{\"key\":\"zero\",\"value\":\"\\u0000\"}");
        assertThat(list("").at("/keys/0").propertyNames())
                .containsExactly("key", "keyEncoded", "version", "valueBytes", "writtenAtMillis");
        JsonNode page = list("values=true&mode=strict");
        assertThat(page.at("/keys/0/value").asString()).isEqualTo("1");
        assertThat(page.at("/keys/1/valueBase64").asString()).isEqualTo("AA==");
    }

    @Test
    void theTtlOfALineCountsFromTheTimeOfTheWrite() throws IOException {
        long before = System.currentTimeMillis();
        post(
                """
                {"key":"a","value":"1","ttl":600}
                {"key":"cart/a","ttl":600,"values":[{"value":"milk"},{"value":"tea","ttl":6000}]}
                """);
        long after = System.currentTimeMillis();

        List<JsonNode> expiries = list("values=true").findValues("expiresAtMillis");
        assertThat(
                        List.of(
                                expiries.get(0).asLong() - 600_000,
                                expiries.get(1).asLong() - 600_000,
                                expiries.get(2).asLong() - 6_000_000))
                .allSatisfy(written -> assertThat(written).isBetween(before, after));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'value':1,'ttl':0",
                "'value':1,'ttl':1.5",
                "'value':1,'ttl':[1]",
                "'value':1,'ttl':999999999",
                "'value':1,'ttl':1,'expiresAtMillis':1500000000000",
                "'get':true,'ttl':1"
            })
    void aWrongTtlIsRefused(String fields) throws IOException {
        RawHttp.Answer answer = post(GOOD + ("{'key':'a'," + fields + "}").replace('\'', '"'));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains("line 2", "ttl").doesNotContain("unknown");
        assertThat(node.replica.cells).isEmpty();
    }

    @Test
    void aListGoesOnAfterTheKeyWhoseBase64IsTheWordNull() throws IOException {
        post("{\"keyEncoded\":\"%9E%E9e\",\"value\":1} {\"keyEncoded\":\"%9E%FF\",\"value\":2}");

        String cursor = list("limit=1").path("cursor").asString();

        for (String query : List.of("cursor=" + cursor, "prefix=%9E&cursor=null")) {
            assertThat(list(query).findValuesAsString("keyEncoded")).containsExactly("%9E%FF");
        }
    }

    /**
     * If the cursor could not be found in this way, an export would still succeed, but could not
     * request the next page early.
     */
    @Test
    void theCommandsFindTheCursorOfAPageWithoutParsingIt() throws IOException {
        post("{\"key\":\"a\",\"value\":[{\"b\":[],\"cursor\":\"wrong\"}]}\n" + GOOD);

        for (String query : List.of("limit=1", "limit=1&values=true&complete=true")) {
            RawHttp.Answer page = RawHttp.send(node.port(), "GET", "/kv?" + query, "", new byte[0]);

            assertThat(AnswerReader.cursorAtEnd(page.text().getBytes(StandardCharsets.UTF_8)))
                    .isEqualTo(json(page).path("cursor").stringValue())
                    .isNotNull();
        }
    }

    @Test
    void anExpiryIsJudgedByTheTimeOfTheMajority() throws IOException {
        node.clusterAheadMillis = -3_600_000;
        long expiry = System.currentTimeMillis() - 60_000;

        assertThat(outcomes(post("{\"key\":\"a\",\"value\":1,\"expiresAtMillis\":" + expiry + "}")))
                .containsExactly("204 written");
        assertThat(
                        RawHttp.send(node.port(), "PUT", "/kv/b?expires=" + expiry, "", new byte[1])
                                .status())
                .isEqualTo(204);
    }

    @Test
    void onlyCompleteReadsSayWhichMembersWereNotHeard() throws IOException {
        String read = "{\"key\":\"good\",\"get\":true}";
        post(GOOD);

        assertThat(list("complete=true").toString()).contains("\"good\"", "\"unheard\":[]");
        assertThat(post("/kv?complete=true", "", read).text()).contains("found", "\"unheard\":[]");
        assertThat(list("").propertyNames()).containsExactly("keys", "cursor");
        assertThat(json(post(read)).propertyNames()).containsExactly("results");
    }

    @Test
    void aKeyThatCannotBeReadFailsItsPage() throws IOException {
        post(GOOD);
        node.replica.override =
                request ->
                        request instanceof Request.Read
                                ? new Reply.Refused(Reply.Reason.UNREADABLE, "planted")
                                : null;
        assertThat(list("values=true").path("detail").asString())
                .startsWith("The list has to read the key good. The read needs 1 answer (R=1)");
    }

    @ParameterizedTest
    @CsvSource({"'', good, sloppy", "mode=strict, good, strict", "mode=strict, cart/a, sloppy"})
    void listsAndBatchesSayWhetherTheyWereStrict(String query, String key, String consistency)
            throws IOException {
        String put = "{\"key\":\"" + key + "\",\"value\":\"1\"}\n";
        String get = "{\"key\":\"" + key + "\",\"get\":true}\n";

        assertThat(
                        List.of(
                                post("/kv?" + query, "", put + GOOD),
                                post("/kv?complete=true&" + query, "", get),
                                RawHttp.send(
                                        node.port(),
                                        "GET",
                                        "/kv?prefix=&" + query,
                                        "",
                                        new byte[0])))
                .allSatisfy(answer -> {
                    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
                    assertThat(answer.header("Dynamo-Consistency")).isEqualTo(consistency);
                });
    }
}
