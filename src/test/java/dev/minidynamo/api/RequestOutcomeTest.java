package dev.minidynamo.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestOutcomeTest {

    private static RequestOutcome read(String word) {
        String json = "{\"outcome\": \"" + word + "\"}";
        return JsonMapping.MAPPER.readValue(json, ExplainResponse.class).outcome();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "written",
                "conflict",
                "rejected",
                "indeterminate",
                "disk full",
                "found",
                "not found",
                "unavailable"
            })
    void aReleasedWordIsReadAndWritten(String word) {
        assertThat(JsonMapping.MAPPER.writeValueAsString(read(word))).isEqualTo('"' + word + '"');
    }

    @Test
    void theWordOfANewerNodeIsUnknown() {
        assertThat(read("postponed")).isEqualTo(RequestOutcome.UNKNOWN);
    }
}
