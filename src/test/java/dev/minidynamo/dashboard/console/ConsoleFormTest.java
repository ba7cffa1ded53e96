package dev.minidynamo.dashboard.console;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.UP;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.minidynamo.api.Credential;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a person types into the console, and how it becomes keys, values and a command. */
class ConsoleFormTest {

    private static final ClusterConfig CONFIG =
            new ClusterConfig(
                    "demo",
                    List.of(new ClusterConfig.Member(new NodeId("n1"), "127.0.0.1:9001", "", null)),
                    64,
                    1,
                    1,
                    1);

    private static ConsoleForm put(String value, String format) {
        return ConsoleForms.of(
                Map.of("operation", "put", "key", "k", "value", value, "format", format), CONFIG);
    }

    @Test
    void curlStoresWhatTheConsoleStores() {
        assertThat(put("@it's", "text").curl("http://127.0.0.1:9001", null))
                .isEqualTo(
                        "curl -X PUT -H 'Content-Type: text/plain; charset=utf-8' --data-raw"
                                + " '@it'\\''s' 'http://127.0.0.1:9001/kv?key=k&w=1&mode=sloppy'");
        assertThat(put("00 ff", "hex").curl("http://127.0.0.1:9001", null))
                .startsWith("printf %s '00 ff' | xxd -r -p | curl -X PUT")
                .contains("-H 'Content-Type: application/octet-stream' --data-binary @- ");
    }

    @Test
    void aPutReplacesWhatTheGetBeforeItHasShownOfTheSameKey() {
        Map<String, String> put =
                Map.of(
                        "operation",
                        "put",
                        "key",
                        "cart/é",
                        "context",
                        "seen",
                        "contextOf",
                        "cart%2F%C3%A9");
        assertThat(ConsoleForms.of(put, CONFIG).context()).isEqualTo("seen");
        Map<String, String> other = new HashMap<>(put);
        other.put("key", "cart/bob");
        assertThat(ConsoleForms.of(other, CONFIG).context()).isEmpty();
    }

    private static ConsoleForm edit(String value, String field, String kept) {
        return ConsoleForms.of(
                Map.of(
                        "operation",
                        "put",
                        "key",
                        "k",
                        "contextOf",
                        "k",
                        "value",
                        value,
                        field,
                        kept),
                CONFIG);
    }

    @Test
    void aPutKeepsTheTypeAndCharsetOfTheReadAndRefusesWhatDoesNotFitThem() {
        String latin = "text/plain; charset=ISO-8859-1";
        assertThat(edit("é", "keptType", latin).request().values().getFirst().bytes())
                .containsExactly(0xe9);
        assertThat(edit("é", "keptType", latin).curl("http://127.0.0.1:9001", null))
                .startsWith("printf %s 'e9' | xxd -r -p | curl -X PUT -H 'Content-Type: " + latin);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> edit("€", "keptType", latin).request())
                .withMessage("The value has characters that the charset ISO-8859-1 lacks.");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> edit("soup", "keptType", "application/ld+json").request())
                .withMessageStartingWith("The value is not valid JSON");
    }

    @Test
    void aPutKeepsTheTimeOfExpiryUnlessItHasPassed() {
        assertThat(new KeptMetadata("", 1_001).expiry(1_000)).isEqualTo(1_001);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> edit("v", "keptExpiry", "1").request())
                .withMessageStartingWith("The time of expiry has passed");
    }

    @Test
    void whatWasReadOfOneKeyIsNotKeptForAnother() {
        Map<String, String> put =
                Map.of("key", "b", "contextOf", "a", "keptType", "text/csv", "keptExpiry", "7");
        assertThat(ConsoleForms.of(put, CONFIG).kept()).isEqualTo(KeptMetadata.NONE);
    }

    @Test
    void anEmptyValueIsRefusedOnlyIfTheFormAsksForIt() {
        assertThat(put("", "text").request().values().getFirst().bytes()).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> edit("", "valueRequired", "true").request())
                .withMessageStartingWith("The field Value is empty");
    }

    @Test
    void aConsoleBeginsWithTheModeOfTheClusterAndANodeThatRuns() {
        ClusterSnapshot cluster = SampleSnapshots.snapshot(DOWN, UP, UP);
        assertThat(ConsoleForms.of(Map.of(), cluster).node()).isEqualTo("n2");
        assertThat(ConsoleForms.of(Map.of(), cluster).mode()).isEqualTo("sloppy");
        ClusterSnapshot strict = SampleSnapshots.told(cluster, "n3", Map.of("mode", "strict"));
        assertThat(ConsoleForms.of(Map.of(), strict).mode()).isEqualTo("strict");
    }

    @Test
    void curlTakesALongValueFromItsInput() {
        String value = "it's long".repeat(20_000);
        assertThat(put(value, "text").curl("http://127.0.0.1:9001", null))
                .startsWith("printf %s 'it'\\''s long")
                .contains(" | curl -X PUT ")
                .endsWith("--data-binary @- 'http://127.0.0.1:9001/kv?key=k&w=1&mode=sloppy'");
        assertThat(put("é".repeat(70_000), "text").curl("http://127.0.0.1:9001", null))
                .startsWith("printf ");
    }

    @Test
    void curlNamesTheTokenAndDoesNotHoldIt() {
        ConsoleForm read = ConsoleForms.of(Map.of("operation", "get", "key", "k"), CONFIG);

        assertThat(read.curl("https://127.0.0.1:9001", Credential.API_TOKEN))
                .isEqualTo(
                        "curl -H \"Authorization: Bearer $DYNAMO_API_TOKEN\""
                                + " 'https://127.0.0.1:9001/kv?key=k&r=1&mode=sloppy'");
    }

    @Test
    void lineEndsOfAnHtmlFormBecomeLineFeeds() {
        assertThat(put("one\r\ntwo\r\n", "text").value()).isEqualTo("one\ntwo\n");
    }

    @ParameterizedTest
    @CsvSource({
        "cat,            cat",
        "'\\x00\\xff', %00%FF",
        "é,              %C3%A9",
        "a b,            a%20b"
    })
    void aKeyThatALinkCarriesKeepsItsBytes(String shown, String encoded) {
        assertThat(EncodedKey.of(shown, encoded).encoded()).isEqualTo(encoded);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "%00%FF", "dog", "%4", "k&w=9", "%"})
    void aTypedKeyReplacesTheEncodedKeyOfALink(String carried) {
        EncodedKey key = EncodedKey.of("a&b", carried);

        assertThat(key.encoded()).isEqualTo("a%26b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"1.10", "12345678901234567890123.5", "1e2", "", "{\"half\":", "no json"})
    void jsonIsShownWithoutNormalisingItsValues(String stored) {
        byte[] bytes = stored.getBytes(StandardCharsets.UTF_8);
        assertThat(ConsoleValueFormat.JSON.show(bytes, null)).isEqualTo(stored);
    }

    @Test
    void jsonIsShownWithLineBreaks() {
        byte[] bytes =
                "{\"a\":[1, 2.50],\"b c\":\"\\\"d e\\\"\",\"a\":{}}"
                        .getBytes(StandardCharsets.UTF_8);
        assertThat(ConsoleValueFormat.JSON.show(bytes, null).lines().map(String::strip))
                .startsWith("{")
                .anyMatch(line -> line.contains("2.50"))
                .anyMatch(line -> line.startsWith("\"b c\""))
                .endsWith("}");
    }

    @Test
    void anEmptyValueIsNotValidJson() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConsoleValueFormat.JSON.parse(" ", "application/json"))
                .withMessage("The value is not valid JSON: it is empty.");
    }
}
