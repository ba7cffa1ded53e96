package dev.minidynamo.teaching.recording;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecimalTextTest {

    @Test
    void everyAngleIsWrittenAsJavaWritesIt() {
        for (int hundredths = 0; hundredths <= 36_000; hundredths++) {
            double angle = hundredths / 100.0;
            assertThat(DecimalText.of(angle)).isEqualTo(Double.toString(angle));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-0.5, -0.5",
        "0.9999999999, 1.0",
        "0.0000152587, 0.000015259",
        "3e10, 30000000000.0"
    })
    void aNumberHasNoExponentAndAtMostNineDecimalPlaces(double number, String text) {
        assertThat(DecimalText.of(number)).isEqualTo(text);
    }
}
