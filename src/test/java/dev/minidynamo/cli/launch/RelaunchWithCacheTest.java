package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class RelaunchWithCacheTest {

    @ParameterizedTest
    @CsvSource({
        "--data-dir=data, --data-dir=data, ANSI_X3.4-1968, true",
        "--data-dir=ł, --data-dir=ł, UTF-8, true",
        "--data-dir=é, --data-dir=é, ISO-8859-1, false",
        "--data-dir=é, --data-dir=\uFFFD, UTF-8, false",
        "@arguments, --secret=hidden, UTF-8, false"
    })
    void aCommandLineIsRepeatedOnlyAsItWasTyped(
            String typed, String received, String encoding, boolean repeated) {
        assertThat(RelaunchWithCache.canRepeat(List.of(typed), List.of(received), encoding))
                .isEqualTo(repeated);
    }
}
