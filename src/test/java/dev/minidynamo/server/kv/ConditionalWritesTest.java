package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.server.AbstractOneNodeTest;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** How the headers of a conditional write are read, and what its responses say. */
class ConditionalWritesTest extends AbstractOneNodeTest {

    private static final String ABSENT = "If-None-Match: *";

    @Test
    void aKeyIsCreatedOnlyOnce() throws IOException {
        RawHttp.Answer first = putIf("/kv/name", ABSENT, "Ann");
        RawHttp.Answer second = putIf("/kv/name", ABSENT, "Bob");

        assertThat(first.status()).isEqualTo(204);
        assertThat(first.header("Dynamo-Consistency")).isEqualTo("strict");
        assertThat(second.status()).isEqualTo(412);
        assertThat(second.header("ETag")).isEqualTo(first.header("ETag"));
        assertThat(second.text())
                .contains("\"outcome\":\"condition failed\"", "Nothing was changed");
        assertThat(get("/kv/name").text()).isEqualTo("Ann");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"%s\"", "%s", "W/\"%s\"", "\"%s-gzip\"", "\"other\", \"%s\""})
    void aTagWorksOnceEvenIfAProxyHasChangedIt(String form) throws IOException {
        String condition =
                "If-Match: " + form.formatted(put("/kv/tag", "1").header("ETag").replace("\"", ""));

        assertThat(putIf("/kv/tag", condition, "2").status()).isEqualTo(204);
        assertThat(putIf("/kv/tag", condition, "3").status()).isEqualTo(412);
        assertThat(get("/kv/tag").text()).isEqualTo("2");
    }

    @Test
    void aDateIsIgnoredBesideATag() throws IOException {
        String condition =
                "If-Unmodified-Since: Mon, 01 Jan 2024 00:00:00 GMT\r\nIf-Match: "
                        + put("/kv/dated", "1").header("ETag");

        assertThat(putIf("/kv/dated", condition, "2").status()).isEqualTo(204);
        assertThat(putIf("/kv/dated", condition, "3").status()).isEqualTo(412);
    }

    @Test
    void anExplainedWriteHasTheTagForTheNextCondition() throws IOException {
        String target = "/kv/report?explain=true";
        RawHttp.Answer created = putIf(target, ABSENT, "Ann");
        RawHttp.Answer refused = putIf(target, ABSENT, "Bob");

        assertThat(List.of(created.status(), refused.status())).containsExactly(200, 412);
        assertThat(List.of(created.header("ETag"), refused.header("ETag")))
                .containsOnly(get("/kv/report").header("ETag"));
        assertThat(refused.header("Content-Type")).isEqualTo("application/json");
        assertThat(put(target, "Eve").header("ETag")).isEqualTo(get("/kv/report").header("ETag"));
    }

    @Test
    void aDeletedKeyMatchesNoTag() throws IOException {
        put("/kv/gone", "v");
        assertThat(send("DELETE", "/kv/gone", "If-Match: \"x\"\r\n", new byte[0]).status())
                .isEqualTo(412);
        RawHttp.Answer deleted = send("DELETE", "/kv/gone", "If-Match: *\r\n", new byte[0]);

        assertThat(deleted.status()).isEqualTo(204);
        assertThat(putIf("/kv/gone", "If-Match: " + deleted.header("ETag"), "w").status())
                .isEqualTo(412);
        assertThat(putIf("/kv/gone", "If-Match: *", "w").text()).contains("the key has no value");
        assertThat(putIf("/kv/gone", ABSENT, "w").status()).isEqualTo(204);
    }

    @Test
    void theValueKeepsItsTypeAndExpiry() throws IOException {
        putIf("/kv/typed?ttl=600", ABSENT + "\r\nContent-Type: text/csv", "a,b");

        assertThat(get("/kv/typed").header("Content-Type")).isEqualTo("text/csv");
        assertThat(get("/kv/typed").header("Dynamo-Expires")).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "?mode=sloppy|If-None-Match: *|Leave out mode=sloppy",
                "?cas=0|Accept: */*|ETag of the value in If-Match",
                "?prevExist=false|Accept: */*|If-None-Match: *",
                "?If-Match=1|Accept: */*|a condition is a header",
                "''|If-Match:;If-Unmodified-Since: Mon, 01 Jan 2024 00:00:00 GMT|If-Match is empty",
                "''|If-Match:|If-Match is empty",
                "''|If-Match: \"\"|If-Match is empty",
                "''|If-None-Match: \"x\"|must be *",
                "''|If-None-Match:|must be *",
                "''|If-Match: *;If-None-Match: *|exclude each other",
                "''|If-Unmodified-Since: Mon, 01 Jan 2024 00:00:00 GMT|cannot have a date",
            })
    void anUnusableConditionIsRefusedInsteadOfIgnored(String query, String headers, String advice)
            throws IOException {
        RawHttp.Answer answer = putIf("/kv/refused" + query, headers.replace(";", "\r\n"), "v");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains(advice);
        assertThat(get("/kv/refused").status()).isEqualTo(404);
    }

    @Test
    void aBatchTakesNoCondition() throws IOException {
        assertThat(batch(ABSENT + "\r\n", "batched").text())
                .contains("a batch cannot have a condition");
        assertThat(get("/kv/batched").status()).isEqualTo(404);
    }

    @Test
    void aKeyMustLeaveRoomForItsHiddenKeys() throws IOException {
        String longest = "/kv/" + "k".repeat(1_014);

        assertThat(putIf(longest, ABSENT, "v").status()).isEqualTo(204);
        assertThat(putIf(longest + "k", ABSENT, "v").text()).contains("\"status\":414", "1,014");
        assertThat(put(longest + "k", "v").status()).isEqualTo(204);
    }

    @Test
    void clientsCannotNameAHiddenKey() throws IOException {
        String hidden = EncodedKey.encodeForPath(HiddenKey.PROPOSAL.of(Key.utf8("k")).bytes());

        assertThat(List.of(get("/kv/" + hidden), put("/kv?key=" + hidden, "v"), batch("", hidden)))
                .allSatisfy(
                        answer -> assertThat(answer.text()).contains("\"status\":400", "reserved"));
        assertThat(put("/kv/%FF%C4", "v").status()).isEqualTo(204);
    }

    @Test
    void anExplanationNamesTheBallotAndTheProposal() throws IOException {
        assertThat(explainedRounds())
                .containsExactly(
                        "ask key",
                        "ask ballot",
                        "store ballot",
                        "ask proposal",
                        "ask key",
                        "store proposal",
                        "ask ballot",
                        "store key");
        assertThat(explainedRounds()).as("a false condition").containsExactly("ask key");
        assertThat(put("/kv/plain?explain=true", "v").text()).doesNotContain("subject");
    }

    private static List<String> explainedRounds() throws IOException {
        String body = putIf("/kv/explained?explain=true", ABSENT, "v").text();
        return JsonMapping.MAPPER.readValue(body, ExplainResponse.class).rounds().stream()
                .map(round -> round.round() + " " + round.subject())
                .toList();
    }

    private static RawHttp.Answer batch(String headers, String encodedKey) throws IOException {
        String line = "{\"keyEncoded\":\"" + encodedKey + "\",\"value\":\"v\"}";
        return send("POST", "/kv", headers, line.getBytes(StandardCharsets.UTF_8));
    }

    private static RawHttp.Answer putIf(String target, String header, String value)
            throws IOException {
        return send("PUT", target, header + "\r\n", value.getBytes(StandardCharsets.UTF_8));
    }
}
