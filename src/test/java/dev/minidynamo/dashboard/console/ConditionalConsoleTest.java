package dev.minidynamo.dashboard.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** The condition that a console sends, and what it says about the response. */
class ConditionalConsoleTest {

    private static final ClusterSnapshot CLUSTER = SampleSnapshots.healthy(3);

    private static ConsoleForm ticked(String operation, String key, String seen) {
        return ConsoleForms.of(
                Map.of(
                        "operation",
                        operation,
                        "key",
                        key,
                        "seenOf",
                        "seat",
                        "seen",
                        seen,
                        "w",
                        "1",
                        "ifUnchanged",
                        "true"),
                CLUSTER);
    }

    private static ConsoleResult result(ConsoleForm form, String fields) {
        String json =
                "{\"primaries\": [\"n1\", \"n2\", \"n3\"], \"fallbacks\": [], " + fields + "}";
        return ConsoleResult.of(
                form,
                new ExplainedRequest(
                        "n1", 200, JsonMapping.MAPPER.readValue(json, ExplainResponse.class), 0),
                "",
                CLUSTER);
    }

    @Test
    void onlyAWriteCarriesTheConditionAndIsStrict() {
        assertThat(ticked("put", "seat", "7-n1-3f").curl("", null))
                .contains("'If-Match: \"7-n1-3f\"'", "mode=strict")
                .doesNotContain("w=1");
        assertThat(ticked("delete", "seat", "").curl("", null)).contains("'If-None-Match: *'");
        assertThat(ticked("get", "seat", "").curl("", null)).doesNotContain("Match", "strict");
    }

    @Test
    void theLineOfAConditionalWriteSaysThatItIsStrict() {
        assertThat(ticked("put", "seat", "7-n1-3f").unusualOptions(CLUSTER)).isEqualTo("strict");
        assertThat(ticked("get", "seat", "7-n1-3f").unusualOptions(CLUSTER)).isEmpty();
    }

    @Test
    void aConditionThatCannotBeSentStopsTheWrite() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ticked("put", "other", "").condition())
                .withMessageContaining("Press Get first");
        assertThatIllegalArgumentException().isThrownBy(() -> ticked("put", "seat", "a\", \"b"));
    }

    @Test
    void aGetOfACartOffersNoCondition() {
        ClusterConfig config =
                new ClusterConfig("demo", CLUSTER.config().nodes(), 64, 3, 2, 2, List.of("cart/"));
        ClusterSnapshot withCarts =
                new ClusterSnapshot(0, new Ring(config), CLUSTER.nodes(), List.of());
        ConsoleForm form = ticked("get", "cart/ann", "");

        assertThat(LastGet.after(form, result(form, "\"outcome\": \"not found\""), withCarts))
                .isEqualTo(LastGet.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "get, found, new",
        "get, not found, ''",
        "get, unavailable, old",
        "put, written, old",
        "put, condition failed, old",
        "put, indeterminate, old"
    })
    void onlyASuccessfulGetChangesWhatIsExpected(
            String operation, String outcome, String expected) {
        ConsoleForm form = ticked(operation, "seat", "old");
        ConsoleResult result =
                result(form, "\"version\": \"new\", \"outcome\": \"" + outcome + '"');

        assertThat(LastGet.after(form, result, CLUSTER))
                .isEqualTo(new LastGet("seat", new SeenVersion(expected), true));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
v1 | "outcome": "written", "why": "Agreed." | Stored. Agreed. The key still had the version
v1 | "outcome": "condition failed", "why": "False.", "version": "v2", "writer": "n2" | 412. False. A write through n2 had replaced the value
'' | "outcome": "condition failed", "version": "v2", "writer": "n2" | 412. No value was expected
v1 | "outcome": "condition failed" | 412. The value that was read had been deleted
v1 | "outcome": "indeterminate", "why": "It timed out." | Uncertain. It timed out. Send it again with the same condition.
v1 | "outcome": "disk full", "why": "n2 has no room." | Uncertain. n2 has no room. Send it again
v1 | "outcome": "rejected", "why": "Others were first." | Refused. Others were first.
v1 | "detail": "a condition needs R + W > N" | Refused: a condition needs R + W > N.
""")
    void eachResponseIsExplained(String seen, String response, String text) {
        assertThat(result(ticked("put", "seat", seen), response).headline()).contains(text);
    }

    @Test
    void theRoundsOfAnAgreementAreAllListedEvenIfOneIsRepeated() {
        String round = "{\"round\": \"ask\", \"subject\": \"ballot\", \"replicas\": []}";

        assertThat(
                        result(
                                        ticked("put", "seat", ""),
                                        "\"rounds\": [" + round + "," + round + "]")
                                .rounds())
                .containsOnlyKeys(
                        "Round 1: read the highest ballot", "Round 2: read the highest ballot");
    }
}
