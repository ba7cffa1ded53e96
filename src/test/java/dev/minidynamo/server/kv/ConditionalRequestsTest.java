package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.AbstractOneNodeTest;
import dev.minidynamo.server.http.RawHttp;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;

/** The conditions of requests for a key, and what caches may do with the answers. */
class ConditionalRequestsTest extends AbstractOneNodeTest {

    @Test
    void aKnownVersionIsNotSentAgain() throws IOException {
        put("/kv/etag", "v");
        String etag = get("/kv/etag").header("ETag");

        RawHttp.Answer answer =
                send("GET", "/kv/etag", "If-None-Match: \"x\", " + etag + "\r\n", new byte[0]);

        assertThat(answer.status()).isEqualTo(304);
        assertThat(answer.body()).isEmpty();
        assertThat(answer.header("Content-Length")).as("OkHttp would wait for a body").isEmpty();
        String twoLines = "If-None-Match: \"x\"\r\nIf-None-Match: " + etag + "\r\n";
        assertThat(send("GET", "/kv/etag", twoLines, new byte[0]).status()).isEqualTo(304);
        put("/kv/etag", "w");
        assertThat(send("GET", "/kv/etag", "If-None-Match: " + etag + "\r\n", new byte[0]).status())
                .isEqualTo(200);
    }

    @Test
    void aReadHeedsItsConditions() throws IOException {
        put("/kv/conditions", "v");
        String etag = get("/kv/conditions").header("ETag");
        String past = "Mon, 01 Jan 2024 00:00:00 GMT";

        assertThat(getWith("If-Match: \"x\"").status()).isEqualTo(412);
        assertThat(getWith("If-Match: \"x\"").header("ETag")).isEqualTo(etag);
        assertThat(getWith("If-Match: W/" + etag).status()).isEqualTo(412);
        assertThat(getWith("If-Match: \"x\", " + etag).text()).isEqualTo("v");
        assertThat(getWith("If-Match: *").status()).isEqualTo(200);
        assertThat(getWith("If-None-Match: W/" + etag).status()).isEqualTo(304);
        assertThat(getWith("If-Unmodified-Since: " + past).status()).isEqualTo(412);
        assertThat(getWith("If-Unmodified-Since: " + past).text())
                .contains("leave out If-Unmodified-Since");
        assertThat(getWith("If-Match: \"x\"").text()).contains("leave out If-Match");
        assertThat(getWith("If-Unmodified-Since: some day").status()).isEqualTo(200);
        assertThat(getWith("Range: bytes=0-0").status()).isEqualTo(200);
        assertThat(send("GET", "/kv/absent", "If-Match: *\r\n", new byte[0]).status())
                .isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/kv?prefix=match",
                "/kv?prefix=match&values=true",
                "/kv?prefix=match&wait=60",
                "/kv/match?wait=60",
                "/kv/match?explain=true"
            })
    void everyKindOfReadHeedsIfMatchBeforeIfNoneMatch(String target) throws IOException {
        put("/kv/match", "old");
        String old = "If-Match: " + get(target).header("ETag") + "\r\n";
        assertThat(send("GET", target, old, new byte[0]).status()).isEqualTo(200);
        put("/kv/match", "new");

        RawHttp.Answer refused = send("GET", target, old + "If-None-Match: *\r\n", new byte[0]);

        assertThat(refused.status()).isEqualTo(412);
        assertThat(refused.header("ETag")).isEqualTo(get(target).header("ETag"));
        assertThat(refused.text()).contains("leave out If-Match");
    }

    @Test
    @Tag("slow")
    void aDateIsHeededWhereNoVersionIsNamed() throws IOException {
        put("/kv/conditions", "v");
        await().until(() -> getWith(sinceItsDate()).status() == 304);
        String written = sinceItsDate();
        String past = "If-Modified-Since: Mon, 01 Jan 2024 00:00:00 GMT";

        assertThat(getWith(past).text()).isEqualTo("v");
        assertThat(getWith("If-Modified-Since: some day").status()).isEqualTo(200);
        assertThat(getWith(written + "\r\n" + past).status()).isEqualTo(200);
        assertThat(getWith("If-None-Match: \"x\"\r\n" + written).status()).isEqualTo(200);
    }

    private static String sinceItsDate() throws IOException {
        return "If-Modified-Since: " + get("/kv/conditions").header("Last-Modified");
    }

    @Test
    void aValueThatChangedWithinTheSameSecondIsSentAgain() throws IOException {
        for (int i = 0; i < 50; i++) {
            put("/kv/conditions", "old");
            String known = sinceItsDate();
            put("/kv/conditions", "new");
            assertThat(getWith(known).text()).isEqualTo("new");
        }
    }

    private static RawHttp.Answer getWith(String header) throws IOException {
        return send("GET", "/kv/conditions", header + "\r\n", new byte[0]);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Content-Range: bytes 3-5/6|400",
                "Content-Encoding: gzip|415",
                "Content-Encoding: identity|204",
            })
    void aPartOrACodingOfAValueDoesNotReplaceIt(String header, int status) throws IOException {
        put("/kv/whole", "abcdef");
        assertThat(send("PUT", "/kv/whole", header + "\r\n", "def".getBytes()).status())
                .isEqualTo(status);
        assertThat(get("/kv/whole").text()).isEqualTo(status == 204 ? "def" : "abcdef");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv/cached", "/kv/absent", "/kv?prefix=", "/kv/cached?r=1", "/health"})
    void aCachedAnswerMustBeRevalidated(String target) throws IOException {
        put("/kv/cached", "v");
        assertThat(get(target).header("Cache-Control")).isEqualTo("no-cache");
    }
}
