package dev.minidynamo.dashboard.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DisplayFormatTest {

    @Test
    void figuresReadAsPeopleWriteThem() {
        assertThat(DisplayFormat.bytes(12_400_000)).isEqualTo("11.8 MiB");
        assertThat(DisplayFormat.micros(1_810)).isEqualTo("1.8 ms");
        assertThat(DisplayFormat.duration(3_599_999)).isEqualTo("59 min");
        assertThat(DisplayFormat.signedMillis(-3)).isEqualTo("−3 ms");
        assertThat(DisplayFormat.count(1, "hint")).isEqualTo("1 hint");
    }

    @Test
    void anExactTimeHasThreeDigitsOfMilliseconds() {
        assertThat(DisplayFormat.exactClock(7_041)).matches("\\d\\d:\\d\\d:07\\.041");
    }
}
