package dev.minidynamo.teaching.replay.capture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

class ReplayValueTruncatorTest {

    private static String text(byte[] value) {
        return ReplayValueTruncator.text(value, "");
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-1, text/plain; charset=ISO-8859-1",
        "UTF-16, text/plain;CHARSET=\"utf-16\"",
        "UTF-16LE, text/plain; charset=utf-16le",
        "UTF-8, text/plain; charset=unknown",
        "UTF-8, text/plain; charset=-"
    })
    void aValueIsReadInTheCharsetOfItsContentType(String charset, String contentType) {
        assertThat(
                        ReplayValueTruncator.text(
                                "Käse".getBytes(Charset.forName(charset)), contentType))
                .isEqualTo("Käse");
    }

    @ParameterizedTest
    @CsvSource({
        "pizza, pizza",
        "'', (empty)",
        "tomorrow at ten in the restaurant nearby, tomorrow at ten in the restaurant nearby",
        "'{\n  \"a\": 1\n}', '{ \"a\": 1 }'",
        "3 bytes, “3 bytes”",
        "(empty), “(empty)”",
        "'  ', “ ”",
        "a\u202Eb\uFFFD, ab\uFFFD",
        "żółte jabłka, żółte jabłka"
    })
    void aValueIsShortened(String value, String brief) {
        assertThat(text(value.getBytes(StandardCharsets.UTF_8))).isEqualTo(brief);
    }

    @Test
    void aLongValueIsCutBetweenTwoCharacters() {
        String start = "a".repeat(58);
        byte[] value = (start + "😀b").getBytes(StandardCharsets.UTF_8);
        assertThat(text(value)).isEqualTo(start + "…");
        assertThat(text("é".repeat(500).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("é".repeat(59) + "…");
        assertThat(text(("a" + "é".repeat(500)).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("a" + "é".repeat(58) + "…");
        assertThat(text(("a" + " ".repeat(500)).getBytes(StandardCharsets.UTF_8))).isEqualTo("a …");
    }

    @Test
    void aValueThatIsNoTextIsShownByItsSize() {
        assertThat(text(new byte[] {0, 1, 2})).isEqualTo("3 bytes");
        assertThat(text(new byte[] {(byte) 0xe4})).isEqualTo("1 byte");
    }
}
