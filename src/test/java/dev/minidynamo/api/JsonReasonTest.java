package dev.minidynamo.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.core.JacksonException;

class JsonReasonTest {
    @ParameterizedTest
    @CsvSource({"10, a line break", "9, a tab", "1, the invisible character 1"})
    void aControlCharacterIsNamedInWords(int code, String words) {
        JacksonException invalid =
                catchThrowableOfType(
                        JacksonException.class,
                        () -> JsonMapping.MAPPER.readTree("\"a" + (char) code + "\""));
        assertThat(JsonLineReader.reasonOf(invalid)).endsWith("(" + words + ")");
    }
}
