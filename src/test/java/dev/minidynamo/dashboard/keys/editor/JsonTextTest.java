package dev.minidynamo.dashboard.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTextTest {

    @Test
    void indentingKeepsNumbersEscapesAndRepeatedNames() {
        String json =
                "{\"a\":12345678901234567890.10,\"a\" : [1e3,{},[]],\"\\u00e9\":\"x\\\\\\\", {y}:"
                        + " \"}";

        assertThat(JsonText.indented(json))
                .isEqualTo(
                        """
                        {
                          "a": 12345678901234567890.10,
                          "a": [
                            1e3,
                            {},
                            []
                          ],
                          "\\u00e9": "x\\\\\\", {y}: "
                        }\
                        """);
    }

    @Test
    void aTextThatWouldBecomeTooLongIsNotIndented() {
        String json = "[" + "1,".repeat(JsonText.MAX_INDENTED_CHARACTERS / 4) + "1]";

        assertThat(JsonText.indented(json)).isEqualTo(json);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", " ", "{\"a\":1,}", "{'a':1}", "\"open", "[\"\\q\"]", "1 2", "[1", "tru"})
    void invalidJsonIsPointedOut(String text) {
        assertThat(JsonText.problem(text)).startsWith("This is not valid JSON").doesNotContain("`");
    }

    @Test
    void theProblemNamesItsLine() {
        assertThat(JsonText.problem("{\n\"a\": 1\n\"b\": 2}")).contains("at line 3, column 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "\"text\"", " [1]\n", "\uFEFF{}"})
    void validJsonHasNoProblem(String text) {
        assertThat(JsonText.problem(text)).isNull();
    }
}
